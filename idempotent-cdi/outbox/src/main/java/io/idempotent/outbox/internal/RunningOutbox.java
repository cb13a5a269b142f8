// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.outbox.internal;

import java.lang.System.Logger.Level;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.locks.ReentrantLock;

import jakarta.enterprise.inject.spi.DeploymentException;
import jakarta.transaction.Status;

import io.idempotent.AfterCommitTasks;
import io.idempotent.StoreUnavailableException;
import io.idempotent.internal.cdi.runtime.AddOn;
import io.idempotent.internal.feature.datasource.Databases;
import io.idempotent.internal.operator.Instrument;
import io.idempotent.internal.server.NamingContext;
import io.idempotent.internal.store.sql.SqlDatabase;
import io.idempotent.internal.support.background.DaemonThreads;
import io.idempotent.internal.support.settings.Settings;
import org.jspecify.annotations.Nullable;

/**
 * The outbox of an application that has handlers. Like the library, it opens its table only at the first use or once
 * the application has started, so that the application's migrations run first. Thread-safe.
 */
final class RunningOutbox implements AddOn.Running {
    private static final System.Logger LOG = System.getLogger("io.idempotent.outbox");
    private static final Clock CLOCK = Clock.systemUTC();

    private final Settings settings;
    private final Databases databases;
    private final Tenants tenants;
    private final Handlers handlers;
    private final Optional<MessageOwners> owners;
    private final Backlog backlog;
    private final AfterCommitTasks afterCommit;
    private final ThreadFactory threads;
    private final NamingContext naming;
    private final long createdAt = System.nanoTime();

    /** Keeps the relay from starting twice, or after the stop. */
    private final ReentrantLock lock = new ReentrantLock();

    private volatile @Nullable OutboxTable table;
    private volatile @Nullable Relay relay;
    private volatile boolean hasApplicationStarted;
    private volatile boolean isStopped;

    /** Checks the application without accessing its database, and fails the deployment if the outbox cannot work. */
    RunningOutbox(AddOn.Host host, AfterCommitTasks afterCommit) {
        this.afterCommit = afterCommit;
        settings = host.settings();
        tenants = new Tenants(host.server());
        List<String> problems = new ArrayList<>(tenants.problems());
        handlers = new Handlers(host.server(), tenants, problems);
        if (host.databases().isEmpty()) {
            problems.add("It needs the datasource of your data. Name that in idempotent.datasource");
        }
        if (!problems.isEmpty()) {
            throw new DeploymentException("The outbox cannot start:\n" + String.join("\n", problems));
        }
        databases = host.databases().orElseThrow();
        owners = host.application().map(name -> new MessageOwners(name, handlers.classes()));
        backlog = new Backlog(handlers.types().stream().map(MessageType::name).toList(), CLOCK);
        threads = DaemonThreads.of(host.server(), "outbox");
        naming = NamingContext.captureForOwnThreads(host.server());
        host.background().repeatWhen(this::awaitsStart, "The start of the outbox", Duration.ofSeconds(1), this::start);
        host.background()
                .repeatWhen(
                        () -> relay != null,
                        "The count of the outbox's messages",
                        settings.reconcile().interval(),
                        () -> backlog.update(table().groups()));
    }

    String add(Object message) {
        MessageType type = handlers.typeOf(message);
        if (database().registry().getTransactionStatus() != Status.STATUS_ACTIVE) {
            throw new IllegalStateException("A message can be added only in an active transaction, with which it"
                    + " commits. Call Outbox.add in the @Transactional method that writes your data");
        }
        byte[] data = new StoredMessage(tenants.current(), type.write(message)).toData();
        String id = UUID.randomUUID().toString();
        table().insert(type.name(), id, data, CLOCK.instant());
        afterCommit.run(this::wake);
        return id;
    }

    boolean retryNow(String id) {
        boolean isDue = table().makeDue(id, CLOCK.instant());
        wake();
        return isDue;
    }

    private void wake() {
        Relay running = relay;
        if (running != null) {
            running.wake();
        }
    }

    private SqlDatabase database() {
        return databases.current().sql().database();
    }

    OutboxTable table() {
        OutboxTable known = table;
        if (known == null) {
            // Threads may do this at once, as nodes do.
            known = new OutboxSchema(database()).open(settings.schema());
            owners.ifPresent(names -> names.claim(databases.current().sql()));
            table = known;
        }
        return known;
    }

    /** Some servers never report that the application has started, so this also turns true after a timeout. */
    private boolean awaitsStart() {
        boolean isDue = hasApplicationStarted || System.nanoTime() - createdAt > Databases.STARTUP_TIMEOUT.toNanos();
        return isDue && relay == null && !isStopped;
    }

    @Override
    public void applicationStarted() {
        try {
            start();
        } catch (IllegalStateException | StoreUnavailableException notYet) {
            // A migration may still be running in another process, so this does not fail the deployment.
            LOG.log(Level.ERROR, "The outbox takes and delivers no message yet. " + notYet.getMessage());
        }
        hasApplicationStarted = true;
    }

    private void start() {
        OutboxTable open = table();
        lock.lock();
        try {
            if (relay == null && !isStopped) {
                Relay created = new Relay(open, handlers, settings, threads, naming);
                relay = created;
                created.start();
            }
        } finally {
            lock.unlock();
        }
    }

    @Override
    public List<Instrument> instruments() {
        return backlog.instruments();
    }

    /** Ends the deliveries. Calls can still add messages, which another node or the next start delivers. */
    @Override
    public void close() {
        lock.lock();
        try {
            Relay running = relay;
            isStopped = true;
            relay = null;
            if (running != null) {
                running.stop();
            }
        } finally {
            lock.unlock();
        }
    }
}
