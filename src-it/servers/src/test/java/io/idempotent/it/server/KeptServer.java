// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

import io.idempotent.testing.Eventually;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A running server that one test has to itself, and that the next test gets afterwards. A start costs several times as much
 * as a deployment. Each test sees only its own pools, settings, applications and log, and an empty default database.
 * Another server starts only if a test finds none idle.
 *
 * <p>A test needs a {@link ServerProcess} of its own if it stops, configures or measures its server.
 */
public final class KeptServer implements ServerUnderTest {
    private static final Duration DEPLOYMENT_LIMIT = Duration.ofMinutes(2);
    private static final Servers PAYARA = new Servers("Payara", KeptPayara::new);
    private static final Servers WILDFLY = new Servers("WildFly", KeptWildFly::new);

    private final Servers servers;
    private final Set<Pool> pools = new LinkedHashSet<>();
    private final List<Deployment> deployed = new ArrayList<>();
    private final List<String> properties = new ArrayList<>();
    private Optional<Loan> loan = Optional.empty();

    /** The idle servers of one runtime. They end with the process of the tests. */
    private record Servers(String name, Function<String, Reusable> factory, Queue<Reusable> idle, AtomicInteger count) {
        Servers(String name, Function<String, Reusable> factory) {
            this(name, factory, new ConcurrentLinkedQueue<>(), new AtomicInteger());
        }

        Reusable take() {
            return Optional.ofNullable(idle.poll()).orElseGet(this::start);
        }

        private Reusable start() {
            Reusable started = factory.apply(name + " kept " + count.incrementAndGet());
            started.server().start(Map.of(), List.of(ControlWar.DEPLOYMENT));
            return started;
        }
    }

    /** The log of earlier tests ends at {@code logStart}. */
    private record Loan(Reusable borrowed, int logStart) {}

    private KeptServer(Servers servers) {
        this.servers = servers;
    }

    public static KeptServer payara() {
        return new KeptServer(PAYARA);
    }

    public static KeptServer wildFly() {
        return new KeptServer(WILDFLY);
    }

    private Loan borrow() {
        if (loan.isEmpty()) {
            Reusable borrowed = servers.take();
            loan = Optional.of(new Loan(borrowed, borrowed.server().log().length()));
        }
        return loan.orElseThrow();
    }

    private DroppingServer server() {
        return borrow().borrowed().server();
    }

    @Override
    public Description description() {
        return server().description();
    }

    @Override
    public String provide(Pool pool) {
        if (pool.isOfServer() && pools.add(pool)) {
            try {
                borrow().borrowed().addPool(pool);
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            }
        }
        return server().provide(pool);
    }

    /** The settings become system properties, so they cannot have the names of variables. */
    @Override
    public void start(Map<String, String> settings, List<Deployment> deployments) {
        assertThat(settings.keySet()).as("the names of settings").allMatch(name -> name.contains("."));
        ServerSettings.complete(settings).forEach((name, value) -> {
            properties.add(name);
            ControlWar.send(server(), "set", name + "=" + value);
        });
        deployed.addAll(deployments);
        deployments.forEach(server()::copyIn);
        for (Deployment one : deployments) {
            server().awaitAnswer(one);
            Eventually.holds(DEPLOYMENT_LIMIT, () -> borrow().borrowed().hasDeployed(one));
        }
    }

    @Override
    public URI address(Deployment deployment) {
        return server().address(deployment);
    }

    @Override
    public String log() {
        return server().log().substring(borrow().logStart());
    }

    @Override
    public List<ProcessHandle> processes() {
        return server().processes();
    }

    /** Ends the server instead of keeping it, if it cannot be cleaned. */
    @Override
    public void close() {
        loan.map(Loan::borrowed).ifPresent(borrowed -> {
            loan = Optional.empty();
            try {
                clean(borrowed);
                servers.idle().add(borrowed);
            } catch (IOException | RuntimeException | AssertionError failed) {
                borrowed.server().close();
                throw new IllegalStateException("The test has left its server unusable", failed);
            }
        });
    }

    private void clean(Reusable borrowed) throws IOException {
        DroppingServer server = borrowed.server();
        server.undeployAll(deployed);
        for (Pool pool : pools) {
            borrowed.removePool(pool);
        }
        properties.forEach(name -> ControlWar.send(server, "unset", name));
        ControlWar.send(server, "empty-database", "");
    }

    @Override
    public String toString() {
        return servers.name();
    }
}
