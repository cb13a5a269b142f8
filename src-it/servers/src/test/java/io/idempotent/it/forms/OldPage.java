// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.forms;

import java.util.List;
import java.util.function.Consumer;

import io.idempotent.it.server.Deployment;
import io.idempotent.testing.Release;
import io.idempotent.testing.archive.Libraries;
import io.idempotent.testing.archive.TestArchives;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** The uses of a Faces page whose number of orders differs between 1.6.0 and later releases. */
@SuppressWarnings("ImmutableEnumChecker") // The steps have no state.
enum OldPage {
    // In these cases, the number of 1.6.0 is what the customer wants.
    BASKET_REFILLED_AFTER_BACK(
            2, 1, tab -> tab.press("main:add", "main:take").back(1).press("main:add", "main:take")),
    NEW_BUTTON_AFTER_BACK(2, 1, tab -> tab.press("main:redirect").back(1).press("main:redraw", "main:redirect")),
    NEW_BUTTON_WITHOUT_RENEW(2, 1, tab -> tab.press("main:redraw", "main:tea", "main:redraw", "main:milk")),
    SECOND_FORM_AFTER_LOST_RESPONSE(
            1, 2, tab -> tab.pressAndLoseResponse("main:tea").press("second:tea")),
    DIALOG_REOPENED_AFTER_LOST_RESPONSE(
            1,
            2,
            tab -> tab.press("main:open").pressAndLoseResponse("second:tea").press("main:open", "second:tea")),
    RETRY_FORM_ON_THE_SAME_PAGE(1, 2, tab -> tab.press("main:stay", "second:tea")),
    RETRY_FORM_SECOND_ON_THE_NEXT_PAGE(1, 2, tab -> tab.press("main:forward", "retry:tea")),

    // These are the faults of 1.6.0, which come back with the setting.
    ORDER_IN_EACH_FORM(1, 2, tab -> tab.press("main:renew", "second:tea")),
    REDRAW_AFTER_LOST_RESPONSE(2, 1, tab -> tab.pressAndLoseResponse("main:tea").press("main:redraw", "main:tea")),
    RENEW_WITHOUT_RENDER(1, 2, tab -> tab.press("main:renewOnly", "main:renewOnly"));

    static final String RELEASED = "old-released";
    static final String WITH_SETTING = "old-with-setting";
    static final String BY_DEFAULT = "old-by-default";

    final int ordersOfRelease;
    final int ordersByDefault;
    final Consumer<Tab> steps;

    OldPage(int ordersOfRelease, int ordersByDefault, Consumer<Tab> steps) {
        this.ordersOfRelease = ordersOfRelease;
        this.ordersByDefault = ordersByDefault;
        this.steps = steps;
    }

    /** Packs the same pages with the jar of 1.6.0, and with today's jar with and without the setting. */
    static List<Deployment> buildDeployments() {
        return List.of(
                build(RELEASED, Libraries.of(Release.named("1.6.0")), ""),
                build(WITH_SETTING, Libraries.core(), "idempotent.form.one-id-per-request=true"),
                build(BY_DEFAULT, Libraries.core(), ""));
    }

    private static Deployment build(String name, Libraries libraries, String setting) {
        WebArchive war = TestArchives.war(libraries, "idempotent.store=memory", setting)
                .addClass(OldShop.class)
                .addAsWebInfResource(RunningShop.SOURCES
                        .resolve("webapp/WEB-INF/faces-config.xml")
                        .toFile());
        for (String page : List.of("order.xhtml", "pending.xhtml", "orders.xhtml")) {
            war.addAsWebResource("old-pages/" + page, page);
        }
        return Deployment.of(name, war, "orders.xhtml");
    }
}
