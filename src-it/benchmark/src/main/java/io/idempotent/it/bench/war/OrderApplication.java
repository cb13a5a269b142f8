// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench.war;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;

import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.core.Application;

/** The root of the endpoints, and the bodies of their requests and responses. */
@ApplicationPath("api")
public class OrderApplication extends Application {
    /** The body of a request. */
    public record Order(String id, long cents, String currency, String note, List<Line> lines) {}

    /** One article of an order, which the receipt repeats. */
    public record Line(String article, String name, int amount, BigDecimal price, LocalDate delivery) {}

    /** The body of a response. */
    public record Receipt(String order, String number, List<Line> lines) {}
}
