// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.statement;

import java.util.List;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

/**
 * The values of a statement's parameters, by name. A statement may use a name several times, or not at all. Immutable.
 */
public final class Parameters {
    public static final Parameters NONE = new Parameters("", "", null);

    private final String name;
    private final Object value;
    private final @Nullable Parameters others;

    /**
     * A list that is bound as one SQL array. In contrast, a plain {@link List} is bound element by element, for example
     * in {@code IN (:ids)}.
     */
    public record Array(List<?> elements) {}

    private Parameters(String name, Object value, @Nullable Parameters others) {
        this.name = name;
        this.value = value;
        this.others = others;
    }

    /** Returns the name of one of several like parameters. A name cannot have digits, so its length tells them apart. */
    public static String numbered(String name, int index) {
        return name + "_".repeat(index);
    }

    public static Parameters of(String name, Object value) {
        return NONE.and(name, value);
    }

    /**
     * Returns these parameters with one value added or replaced. An empty {@link java.util.Optional} stands for NULL.
     */
    public Parameters and(String name, Object value) {
        return new Parameters(name, value, this);
    }

    public Parameters and(Parameters more) {
        return more.others == null ? this : and(more.others).and(more.name, more.value);
    }

    /**
     * Combines the parameters of several rows into one {@link Array} per parameter name. All rows must have the same
     * names.
     */
    public static Parameters arrays(List<Parameters> rows) {
        Parameters arrays = NONE;
        for (Parameters each = rows.get(0); each.others != null; each = each.others) {
            String column = each.name;
            arrays = arrays.and(
                    column, new Array(rows.stream().map(row -> row.get(column)).toList()));
        }
        return arrays;
    }

    boolean hasList() {
        return value instanceof List || (others != null && others.hasList());
    }

    public Object get(String wanted) {
        return Objects.requireNonNull(find(wanted), () -> "No value for the parameter :" + wanted);
    }

    @Nullable
    Object find(String wanted) {
        int hash = wanted.hashCode();
        for (Parameters each = this; each.others != null; each = each.others) {
            if (each.name.hashCode() == hash && each.name.equals(wanted)) {
                return each.value;
            }
        }
        return null;
    }
}
