// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.hidden;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;

import io.idempotent.AnonymousAccess;
import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.it.hidden.xml.Contract;

/** Has the same methods for each type of key. If the reason in the path is {@code METHOD}, the method restricts the view. */
@Produces("application/json")
public abstract class Hirings {
    static final String SALARY = "SECRET";
    static final String OWN_TYPE = "application/x-hiring";

    /** Has getters that only return their fields. */
    public static class Employee {
        private String salary = SALARY;

        public String getSalary() {
            return salary;
        }

        public void setSalary(String salary) {
            this.salary = salary;
        }
    }

    /** Hides its salary itself. */
    public static class Payslip extends Employee {
        @Override
        public String getSalary() {
            return SalaryView.hides() ? "" : super.getSalary();
        }
    }

    /** Hides its salary from callers outside the office, and is declared repeatable. */
    public static class OfficePayslip extends Employee {
        @Override
        public String getSalary() {
            return SalaryView.current().isRestricted() ? "" : super.getSalary();
        }
    }

    /** Has the salary in its message. */
    public static class Declined extends RuntimeException {
        private static final long serialVersionUID = 1L;

        public Declined(String message) {
            super(message);
        }
    }

    @Inject
    SalaryView view;

    private <T extends Employee> T hired(T employee, String reason) {
        if (reason.equals("METHOD")) {
            view.restrict();
            view.hideAtTheEnd(employee);
        }
        return employee;
    }

    private <T> T restricted(T entity, String reason) {
        if (reason.equals("METHOD")) {
            view.restrict();
        }
        return entity;
    }

    @POST
    @Path("provided/entity/{hider}/{reason}")
    @Hiders.Undeclared
    @Hiders.Intercepted
    @Disturbances.Disturbed
    public Employee provided(@HeaderParam("Idempotency-Key") String id, @PathParam("reason") String reason) {
        return hired(new Employee(), reason);
    }

    @POST
    @Path("provided/response/{hider}/{reason}")
    @Hiders.Undeclared
    @Hiders.Intercepted
    @Disturbances.Disturbed
    public Response providedResponse(@HeaderParam("Idempotency-Key") String id, @PathParam("reason") String reason) {
        return Response.status(201).entity(hired(new Employee(), reason)).build();
    }

    @POST
    @Path("opaque/entity/{hider}/{reason}")
    @Hiders.Undeclared
    @Hiders.Opaque
    @Disturbances.Disturbed
    public Employee opaque(@HeaderParam("Idempotency-Key") String id, @PathParam("reason") String reason) {
        return hired(new Employee(), reason);
    }

    @POST
    @Path("opaque/response/{hider}/{reason}")
    @Hiders.Undeclared
    @Hiders.Opaque
    @Disturbances.Disturbed
    public Response opaqueResponse(@HeaderParam("Idempotency-Key") String id, @PathParam("reason") String reason) {
        return Response.status(201).entity(hired(new Employee(), reason)).build();
    }

    @POST
    @Path("declared/entity/{hider}/{reason}")
    @Hiders.Declared
    public Employee declared(@HeaderParam("Idempotency-Key") String id) {
        return new Employee();
    }

    @POST
    @Path("declared/response/{hider}/{reason}")
    @Hiders.Declared
    public Response declaredResponse(@HeaderParam("Idempotency-Key") String id) {
        return Response.status(201).entity(new Employee()).build();
    }

    @POST
    @Path("written/entity/{hider}/{reason}")
    @Produces(OWN_TYPE)
    public Employee written(@HeaderParam("Idempotency-Key") String id, @PathParam("reason") String reason) {
        return hired(new Employee(), reason);
    }

    @POST
    @Path("written/response/{hider}/{reason}")
    @Produces(OWN_TYPE)
    public Response writtenResponse(@HeaderParam("Idempotency-Key") String id, @PathParam("reason") String reason) {
        return Response.status(201).entity(hired(new Employee(), reason)).build();
    }

    @POST
    @Path("payslip/entity/{hider}/{reason}")
    public Payslip payslip(@HeaderParam("Idempotency-Key") String id, @PathParam("reason") String reason) {
        return hired(new Payslip(), reason);
    }

    @POST
    @Path("payslip/response/{hider}/{reason}")
    public Response payslipResponse(@HeaderParam("Idempotency-Key") String id, @PathParam("reason") String reason) {
        return Response.status(201).entity(hired(new Payslip(), reason)).build();
    }

    @POST
    @Path("office/entity/{hider}/{reason}")
    public OfficePayslip office(@HeaderParam("Idempotency-Key") String id) {
        return new OfficePayslip();
    }

    @POST
    @Path("office/response/{hider}/{reason}")
    public Response officeResponse(@HeaderParam("Idempotency-Key") String id) {
        return Response.status(201).entity(new OfficePayslip()).build();
    }

    @POST
    @Path("empty/entity/{hider}/{reason}")
    @Hiders.Undeclared
    @Disturbances.Disturbed
    public void empty(@HeaderParam("Idempotency-Key") String id, @PathParam("reason") String reason) {
        hired(new Employee(), reason);
    }

    @POST
    @Path("empty/response/{hider}/{reason}")
    @Hiders.Undeclared
    @Disturbances.Disturbed
    public Response emptyResponse(@HeaderParam("Idempotency-Key") String id, @PathParam("reason") String reason) {
        hired(new Employee(), reason);
        return Response.noContent().build();
    }

    @POST
    @Path("thrown/entity/{hider}/{reason}")
    public Employee thrown(@HeaderParam("Idempotency-Key") String id, @PathParam("reason") String reason) {
        throw new Declined(hired(new Employee(), reason).getSalary());
    }

    @POST
    @Path("thrown/response/{hider}/{reason}")
    public Response thrownResponse(@HeaderParam("Idempotency-Key") String id, @PathParam("reason") String reason) {
        throw new Declined(hired(new Employee(), reason).getSalary());
    }

    @POST
    @Path("xml/entity/XML_ADAPTER/{reason}")
    @Produces(MediaType.APPLICATION_XML)
    public XmlPayslips.Adapted adapted(@HeaderParam("Idempotency-Key") String id, @PathParam("reason") String reason) {
        return restricted(new XmlPayslips.Adapted(), reason);
    }

    @POST
    @Path("xml/entity/UNSEEN_XML_ADAPTER/{reason}")
    @Produces(MediaType.APPLICATION_XML)
    public XmlPayslips.AdaptedUnseen adaptedUnseen(
            @HeaderParam("Idempotency-Key") String id, @PathParam("reason") String reason) {
        return restricted(new XmlPayslips.AdaptedUnseen(), reason);
    }

    @POST
    @Path("xml/entity/DECLARED_XML_ADAPTER/{reason}")
    @Produces(MediaType.APPLICATION_XML)
    public XmlPayslips.AdaptedForOffice adaptedForOffice(
            @HeaderParam("Idempotency-Key") String id, @PathParam("reason") String reason) {
        return restricted(new XmlPayslips.AdaptedForOffice(), reason);
    }

    @POST
    @Path("xml/entity/XML_ADAPTER_OF_PACKAGE/{reason}")
    @Produces(MediaType.APPLICATION_XML)
    public Contract contract(@HeaderParam("Idempotency-Key") String id, @PathParam("reason") String reason) {
        return restricted(XmlPayslips.createContract(), reason);
    }

    @POST
    @Path("xml/entity/XML_CALLBACK/{reason}")
    @Produces(MediaType.APPLICATION_XML)
    public XmlPayslips.WithCallback withCallback(
            @HeaderParam("Idempotency-Key") String id, @PathParam("reason") String reason) {
        return restricted(new XmlPayslips.WithCallback(), reason);
    }

    @POST
    @Path("xml/entity/XML_GETTER/{reason}")
    @Produces(MediaType.APPLICATION_XML)
    public XmlPayslips.WithGetter withGetter(
            @HeaderParam("Idempotency-Key") String id, @PathParam("reason") String reason) {
        return restricted(new XmlPayslips.WithGetter(), reason);
    }

    @POST
    @Path("xml/response/{hider}/{reason}")
    @Produces(MediaType.APPLICATION_XML)
    public Response xmlResponse(
            @HeaderParam("Idempotency-Key") String id,
            @PathParam("hider") String hider,
            @PathParam("reason") String reason) {
        Object payslip = XmlPayslips.create(hider);
        return Response.status(201).entity(restricted(payslip, reason)).build();
    }

    /** Takes its key from the header. */
    @Path("hirings/HEADER")
    @ApplicationScoped
    @Transactional
    @Idempotent(type = KeyType.HEADER, anonymous = AnonymousAccess.ALLOW, replayOn = Declined.class)
    public static class HiringsByHeader extends Hirings {}

    /** Takes its key from the arguments. */
    @Path("hirings/ARGUMENT")
    @ApplicationScoped
    @Transactional
    @Idempotent(
            key = "#{id}",
            replayOn = Declined.class,
            payload = {})
    @Hiders.Pausable
    public static class HiringsByArgument extends Hirings {}

    /** Claims its key in the method's transaction, and so cannot replay exceptions. See {@link HiddenFieldCases#CLAIM_SETTING}. */
    @Path("hirings/CLAIM")
    @ApplicationScoped
    @Transactional
    @Idempotent(
            key = "#{id}",
            payload = {})
    @Hiders.Pausable
    public static class HiringsByClaim extends Hirings {}

    /** Takes its key from the header, and can be held after its commit. */
    @Path("hirings/PAUSED_HEADER")
    @ApplicationScoped
    @Transactional
    @Idempotent(type = KeyType.HEADER, anonymous = AnonymousAccess.ALLOW, replayOn = Declined.class)
    @Hiders.Pausable
    public static class HiringsByPausedHeader extends Hirings {}

    /** Shares its results between all callers with the same key. */
    @Path("hirings/SHARED")
    @ApplicationScoped
    @Transactional
    @Idempotent(
            key = "#{id}",
            shared = true,
            replayOn = Declined.class,
            payload = {})
    @Hiders.Pausable
    public static class SharedHirings extends Hirings {}
}
