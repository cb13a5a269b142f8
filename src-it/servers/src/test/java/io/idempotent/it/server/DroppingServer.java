// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import io.idempotent.testing.Eventually;

import static org.assertj.core.api.Assertions.assertThat;

/** A server that deploys what is dropped into a directory, and undeploys what is taken out of it. */
public abstract class DroppingServer extends ServerProcess {
    private static final Duration UNDEPLOY_LIMIT = Duration.ofMinutes(1);

    DroppingServer(String name, String version) {
        super(name, version);
    }

    /** The directory. */
    abstract Path drop();

    /** Edits the server's copy of an archive before it is deployed. */
    void adapt(Path copy) throws IOException {}

    final void dropAll(List<Deployment> deployments) throws IOException {
        for (Deployment one : deployments) {
            adapt(Files.copy(one.war(), file(one)));
        }
    }

    public final void deploy(Deployment deployment) {
        copyIn(deployment);
        awaitAnswer(deployment);
    }

    /** Deploys an archive that must fail with a message, and removes it. */
    public final void assertRejects(Path archive, String message) throws IOException {
        Deployment wrong = new Deployment(archive.getFileName().toString().replaceFirst("\\..*", ""), archive, "");
        copyIn(wrong);
        assertThat(Eventually.becomesTrue(
                        UNDEPLOY_LIMIT,
                        () -> Files.exists(Path.of(file(wrong) + ".failed")) && log().contains(message)))
                .as("deployment fails with " + message)
                .isTrue();
        Files.delete(file(wrong));
    }

    /** Hands an archive to the server, and does not wait for its deployment. */
    public final void copyIn(Deployment deployment) {
        try {
            // The server may look at any moment, and must not see half of a file.
            Path whole = Files.copy(deployment.war(), directory().resolve(deployment.name() + ".whole"));
            adapt(whole);
            Files.move(whole, file(deployment));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    public final void undeploy(Deployment deployment) {
        undeployAll(List.of(deployment));
    }

    final void undeployAll(List<Deployment> deployments) {
        try {
            for (Deployment one : deployments) {
                Files.delete(file(one));
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        for (Deployment one : deployments) {
            if (!Eventually.becomesTrue(UNDEPLOY_LIMIT, () -> isGone(one))) {
                throw new IllegalStateException(one.name() + " is not undeployed");
            }
        }
    }

    /** Where the server says so; else as soon as it does not respond any more. */
    boolean isGone(Deployment deployment) {
        return !answers(deployment);
    }

    final Path file(Deployment deployment) {
        String file = deployment.war().getFileName().toString();
        return drop().resolve(deployment.name() + file.substring(file.lastIndexOf('.')));
    }
}
