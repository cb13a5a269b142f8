// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.ejb;

import java.util.List;
import java.util.Objects;
import java.util.UUID;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;

import io.idempotent.testkit.Retries;

/** Runs the assertion for a program, inside a server or under {@code @IdempotentTest}. */
@Path("verdicts")
@Produces("text/plain")
@RequestScoped
public class Verdicts {
    @Inject
    Programs programs;

    @EJB
    Books books;

    /** Returns one name on each line. */
    @GET
    public String listPrograms() {
        return String.join("\n", programs.listAll().keySet());
    }

    /** Returns one line with the program's name, its verdict and the findings. */
    @GET
    @Path("{name}")
    public String judge(@PathParam("name") String name) throws Exception {
        Step program = Objects.requireNonNull(programs.listAll().get(name));
        String order = UUID.randomUUID().toString();
        books.open(order);
        try {
            Retries.assertSafe(() -> program.run(order), () -> books.count(order));
            return name + ": safe";
        } catch (AssertionError failure) {
            String verdict = failure.getClass() == AssertionError.class ? "unsafe" : "untestable";
            return name + ": " + verdict + " " + summarize(String.valueOf(failure.getMessage()));
        }
    }

    /** Returns the first sentence of each finding. */
    private static List<String> summarize(String findings) {
        return findings.lines().map(line -> line.replaceFirst("\\. .*", "")).toList();
    }
}
