// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.forms;

import java.net.URI;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.mvc.Controller;
import jakarta.mvc.View;
import jakarta.mvc.security.Csrf;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Application;
import jakarta.ws.rs.core.Response;

import io.idempotent.Idempotent;
import io.idempotent.IdempotentForm;
import io.idempotent.KeyType;
import io.idempotent.WhenInProgress;
import io.idempotent.WhenSucceeded;

/** The application of {@link MvcIT}. The path of each idempotent method ends with its name. */
@ApplicationPath("api")
public class MvcShop extends Application {
    /** The test posts no CSRF token, which Jakarta MVC 3 demands by default. */
    @Override
    public Map<String, Object> getProperties() {
        return Map.of(Csrf.CSRF_PROTECTION, Csrf.CsrfOptions.OFF);
    }

    @ApplicationScoped
    public static class Orders {
        private final AtomicInteger placed = new AtomicInteger();

        @Transactional
        @Idempotent(key = "#{formId}", whenInProgress = WhenInProgress.WAIT, waitLimit = "20s")
        public int place(String formId) {
            return placed.incrementAndGet();
        }
    }

    /** Holds the view {@code slow.jsp} back until the test lets it go on. */
    @Named("gate")
    @Path("gates/view")
    @ApplicationScoped
    public static class Gate {
        private final CountDownLatch opened = new CountDownLatch(1);
        private volatile boolean isReached;

        public String pass() throws InterruptedException {
            isReached = true;
            opened.await();
            return "Placed";
        }

        @GET
        public String isReached() {
            return String.valueOf(isReached);
        }

        @PUT
        public void open() {
            opened.countDown();
        }
    }

    /** This controller follows the manual. */
    @Path("form")
    @Controller
    @RequestScoped
    public static class OrderForm {
        @Inject
        Orders orders;

        @Inject
        IdempotentForm form;

        @GET
        public String show() {
            return "form.jsp";
        }

        @POST
        public String submit(@FormParam("formId") String formId) {
            form.setHiddenField(formId);
            return "redirect:placed?order=" + orders.place(form.submittedId());
        }
    }

    @Path("class")
    @Controller
    @Transactional
    @RequestScoped
    public static class AnnotatedClass {
        @POST
        @Path("redirect")
        @Idempotent(key = "#{id}")
        public String redirect(@FormParam("formId") String id) {
            return "redirect:placed";
        }

        @POST
        @Path("defaultView")
        @View("placed.jsp")
        @Idempotent(key = "#{id}")
        public void defaultView(@FormParam("formId") String id) {}

        @POST
        @Path("headerKey")
        @Idempotent(type = KeyType.HEADER)
        public String headerKey() {
            return "slow.jsp";
        }

        @POST
        @Path("seeOther")
        @Idempotent(key = "#{id}")
        public Response seeOther(@FormParam("formId") String id) {
            return Response.seeOther(URI.create("placed")).build();
        }

        @POST
        @Path("lock")
        @Idempotent(key = "#{id}", whenSucceeded = WhenSucceeded.RUN_AGAIN)
        public String lock(@FormParam("formId") String id) {
            return "placed.jsp";
        }
    }

    @Path("method")
    @Transactional
    @RequestScoped
    public static class AnnotatedMethod {
        @POST
        @Path("view")
        @Controller
        @Idempotent(key = "#{id}")
        public String view(@FormParam("formId") String id) {
            return "placed.jsp";
        }

        @POST
        @Path("text")
        @Idempotent(key = "#{id}")
        public String text(@FormParam("formId") String id) {
            return "Placed";
        }
    }
}
