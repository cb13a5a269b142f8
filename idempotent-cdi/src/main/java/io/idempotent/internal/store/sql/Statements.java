// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.idempotent.internal.store.sql.DatabaseFeatures.Feature;
import io.idempotent.internal.store.sql.statement.NamedSql;
import io.idempotent.internal.store.sql.statement.Sql;
import io.idempotent.internal.store.sql.statement.TableNames;

/** Turns {@link Sql} templates into the statement text for one database, and caches that text. Thread-safe. */
public final class Statements {
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{([a-z_]+)}");
    private static final Pattern CONDITIONAL = Pattern.compile("<<(\\w+):([^|>]*)\\|?([^>]*)>>");

    private final StatementDialect dialect;
    private final SqlOptions options;
    private final Set<Migration> migrations;
    private final Set<Feature> features;
    private final TableNames tables;
    private final Map<String, String> placeholders = new HashMap<>();
    private final Map<Sql, Own> own = new ConcurrentHashMap<>();
    private final Map<Sql, NamedSql> inCallersTransaction = new ConcurrentHashMap<>();

    public Statements(StatementDialect dialect, SqlOptions options, Set<Migration> migrations) {
        this(dialect, options, migrations, Set.of(), TableNames.DEFAULT);
    }

    private Statements(
            StatementDialect dialect,
            SqlOptions options,
            Set<Migration> migrations,
            Set<Feature> features,
            TableNames tables) {
        this.features = features;
        this.dialect = dialect;
        this.options = options;
        this.tables = tables;
        this.migrations = Set.copyOf(migrations);
        placeholders.putAll(tables.placeholders());
        dialect.placeholders(options).forEach((name, text) -> placeholders.put(name, tables.render(text)));
    }

    /**
     * Returns a copy for a database on which only the given migrations have run. Its statements leave out the columns
     * that all other migrations add.
     */
    Statements usingOnly(Set<Migration> others) {
        return new Statements(dialect, options, others, features, tables);
    }

    /** Returns a copy for a database with these features. */
    Statements having(Set<Feature> others) {
        return new Statements(dialect, options, migrations, others, tables);
    }

    /** Returns a copy whose statements use the given table names. */
    public Statements naming(TableNames others) {
        return new Statements(dialect, options, migrations, features, others);
    }

    TableNames tables() {
        return tables;
    }

    /**
     * A statement as it is sent in one of the library's own transactions.
     *
     * @param sql the text and its parameter names
     * @param needsTimeouts whether the dialect has to set the timeouts first
     */
    public record Own(NamedSql sql, boolean needsTimeouts) {}

    public Own own(Sql statement) {
        return own.computeIfAbsent(statement, any -> {
            String template = dialect.template(statement);
            Optional<String> withTimeouts = dialect.withTimeouts(statement, template);
            return new Own(NamedSql.parse(render(withTimeouts.orElse(template))), withTimeouts.isEmpty());
        });
    }

    public NamedSql inCallersTransaction(Sql statement) {
        return inCallersTransaction.computeIfAbsent(
                statement, any -> NamedSql.parse(render(dialect.templateInCallers(statement))));
    }

    /** Returns whether the statements use the columns that a migration adds. */
    public boolean uses(Migration migration) {
        return migrations.contains(migration);
    }

    /**
     * Fills in the placeholders of a template, including placeholders within their values. {@code <<2:text>>} becomes
     * {@code text} if migration 2 has run, and is dropped otherwise. {@code <<2:text|otherwise>>} becomes
     * {@code otherwise} if the migration has not run. The name of a {@link Feature} can take the number's place.
     */
    String render(String template) {
        String chosen = CONDITIONAL.matcher(template).replaceAll(found -> holds(found.group(1)) ? "$2" : "$3");
        return PLACEHOLDER
                .matcher(chosen)
                .replaceAll(found ->
                        Matcher.quoteReplacement(render(Optional.ofNullable(placeholders.get(found.group(1)))
                                .orElseThrow(() -> new IllegalStateException("No value for " + found.group())))));
    }

    private boolean holds(String condition) {
        return Character.isDigit(condition.charAt(0))
                ? uses(Migration.numbered(Integer.parseInt(condition)))
                : features.contains(Feature.valueOf(condition));
    }
}
