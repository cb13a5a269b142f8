// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.forms;

/** The forms of the shop example. */
enum Form {
    TOKEN_PAGE("order.html", Key.TOKEN),
    SERVLET_WITH_ID("order", Key.ID),
    FACES_WITH_ID("checkout.xhtml", Key.ID),
    FACES_WITH_CONTENT_KEY("quick-order.xhtml", Key.CONTENT);

    /** The columns of the table in {@code form.md}. */
    enum Key {
        TOKEN,
        ID,
        CONTENT
    }

    final String path;
    final Key key;

    Form(String path, Key key) {
        this.path = path;
        this.key = key;
    }

    boolean hasScript() {
        return key == Key.TOKEN;
    }

    boolean isFaces() {
        return path.endsWith(".xhtml");
    }
}
