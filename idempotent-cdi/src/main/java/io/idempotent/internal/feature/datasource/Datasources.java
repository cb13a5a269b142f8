// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.datasource;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiFunction;

import io.idempotent.internal.store.sql.SqlStore;
import io.idempotent.internal.support.background.Background;
import io.idempotent.internal.support.settings.DatasourceName;
import io.idempotent.internal.support.settings.Problem;
import org.jspecify.annotations.Nullable;

/**
 * The datasources that hold the application's records: {@code idempotent.datasource}, and those that operations name.
 * Most are known at startup, but a builder can name another one at any time. Thread-safe.
 */
public final class Datasources implements AutoCloseable {
    private final BiFunction<DatasourceName, OneDatabase.Peers, Databases> factory;
    private final List<Datasource> all = new CopyOnWriteArrayList<>();
    private final Map<String, Set<Datasource>> byOperation = new ConcurrentHashMap<>();

    /** Guards the start of a datasource. The lock is held during JDBC calls, so it is not {@code synchronized}. */
    private final ReentrantLock starting = new ReentrantLock();

    /** The names of the datasources that have passed the checks that {@link #require} runs. */
    private final Set<DatasourceName> accepted = ConcurrentHashMap.newKeySet();

    private volatile @Nullable Background background;
    private volatile boolean hasApplicationStarted;

    /**
     * Creates the instance without accessing a database.
     *
     * @param names the datasources that are known at startup, beginning with the default one
     * @param factory creates the object that opens a datasource's database, or its tenants' databases
     */
    public Datasources(
            Collection<DatasourceName> names, BiFunction<DatasourceName, OneDatabase.Peers, Databases> factory) {
        this.factory = factory;
        names.forEach(this::add);
        accepted.addAll(names);
    }

    private Datasource add(DatasourceName name) {
        Datasource added = new Datasource(name, factory.apply(name, new OneDatabase.Peers() {
            @Override
            public boolean tolerateOutage() {
                return hasNamed();
            }

            @Override
            public boolean reconcileInstead() {
                return find(name).filter(own -> !own.equals(leader(own))).isPresent();
            }
        }));
        all.add(added);
        return added;
    }

    public List<Datasource> all() {
        return List.copyOf(all);
    }

    public Optional<Datasource> find(DatasourceName name) {
        return all.stream().filter(each -> each.name().equals(name)).findFirst();
    }

    /** Returns the datasource that {@code idempotent.datasource} names. */
    public Optional<Datasource> ofSetting() {
        return all.stream().filter(each -> each.name().isDefault()).findFirst();
    }

    /** Returns whether an operation uses another datasource than {@code idempotent.datasource}. */
    public boolean hasNamed() {
        return all.stream().anyMatch(each -> !each.name().isDefault());
    }

    /**
     * Returns whether the background may query all records without opening a database too early. One open database is
     * enough, because such a query prefers those that are up. The databases of tenants wait for the application's start
     * by themselves.
     */
    public boolean areOpenForQueries() {
        return all.stream().anyMatch(each -> each.tables().isPresent())
                || all.stream().noneMatch(each -> each.databases() instanceof OneDatabase);
    }

    /**
     * Returns the datasource through which this one's tables are listed and reconciled. If several datasources lead to
     * the same tables, that is the first of them that is up, so that nothing is done twice.
     */
    Datasource leader(Datasource datasource) {
        return all.stream()
                .filter(each -> each.sharesTablesWith(datasource) && each.isUp())
                .findFirst()
                .orElse(datasource);
    }

    /** Returns the datasources, without those that are a second name for the tables of another one. */
    public List<Datasource> distinct() {
        return all.stream().map(this::leader).distinct().toList();
    }

    /** Notes that an operation stores its records in the datasource. */
    public void assign(String operation, Datasource datasource) {
        byOperation
                .computeIfAbsent(operation, first -> new CopyOnWriteArraySet<>())
                .add(datasource);
    }

    /**
     * Returns the datasources of an operation. The result is empty if the operation is unknown or uses no database. It
     * has several elements if beans that inherit the operation's method name different datasources.
     */
    public Set<Datasource> of(String operation) {
        return byOperation.getOrDefault(operation, Set.of());
    }

    /** Notes that a database has passed its checks, and finds out which datasources lead to the same tables. */
    public void opened(SqlStore sql) {
        find(sql.database().datasource()).ifPresent(datasource -> datasource.opened(sql));
        if (hasNamed()) {
            all.forEach(Datasource::identify);
        }
    }

    /** Returns the problems that fail the deployment before the application's migrations have run. */
    public List<Problem> problems() {
        return all.stream()
                .flatMap(each -> each.databases().problems().stream())
                .toList();
    }

    /** Starts the background tasks of all databases. */
    public void startOn(Background scheduler) {
        background = scheduler;
        all.forEach(each -> startOn(scheduler, each));
    }

    private static void startOn(Background scheduler, Datasource datasource) {
        if (!datasource.name().isDefault()) {
            scheduler.addThreadsForDatabase();
        }
        datasource.databases().startOn(scheduler);
    }

    /** Notes that the application has started, and returns the problems that now fail the deployment. */
    public List<Problem> applicationStarted() {
        starting.lock();
        try {
            hasApplicationStarted = true;
            return all.stream()
                    .flatMap(each -> each.databases().applicationStarted().stream())
                    .toList();
        } finally {
            starting.unlock();
        }
    }

    /**
     * Starts a datasource that was not known at startup, with the same checks. If it fails them, it is dropped again,
     * and the problems are returned.
     */
    public List<Problem> require(DatasourceName name) {
        if (accepted.contains(name)) {
            return List.of();
        }
        starting.lock();
        try {
            return accepted.contains(name) ? List.of() : start(add(name));
        } finally {
            starting.unlock();
        }
    }

    private List<Problem> start(Datasource added) {
        try {
            List<Problem> problems = new ArrayList<>(added.databases().problems());
            Background scheduler = background;
            if (problems.isEmpty() && scheduler != null) {
                startOn(scheduler, added);
                if (hasApplicationStarted) {
                    problems.addAll(added.databases().applicationStarted());
                }
            }
            if (problems.isEmpty()) {
                accepted.add(added.name());
            }
            return problems;
        } finally {
            if (!accepted.contains(added.name())) {
                all.remove(added);
                added.databases().close();
            }
        }
    }

    /** Stops the background work in all databases. */
    @Override
    public void close() {
        all.forEach(each -> each.databases().close());
    }
}
