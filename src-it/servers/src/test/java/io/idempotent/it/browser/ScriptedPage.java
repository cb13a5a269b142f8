// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.browser;

import java.net.URI;

/** What a test can do with a page in every browser. */
public interface ScriptedPage extends AutoCloseable {
    /** Loads a page, even if it is the current one, and returns when its scripts have run. */
    void load(URI address);

    /** Runs a script, and awaits its value. Returns that value if it is a string, and otherwise an empty string. */
    String text(String script);

    /** Opens another tab, which shares the cookies and the cache. Closing it leaves the browser running. */
    ScriptedPage newTab();

    @Override
    void close();
}
