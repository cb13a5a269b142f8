// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;

import io.idempotent.testing.archive.TestArchives;
import org.jboss.shrinkwrap.api.Archive;
import org.jboss.shrinkwrap.api.spec.EnterpriseArchive;

/**
 * An application as it is given to a server, at the context root of its name.
 *
 * @param name of the application
 * @param war its file, called after the name
 * @param readyPath what responds with 200 when it is ready; empty where it must not deploy
 */
public record Deployment(String name, Path war, String readyPath) {
    /** Writes the archive into a new directory. */
    public static Deployment of(String name, Archive<?> archive, String readyPath) {
        try {
            Path file = BuildOutputs.newDirectory("wars")
                    .resolve(name + (archive instanceof EnterpriseArchive ? ".ear" : ".war"));
            return new Deployment(name, TestArchives.write(archive, file), readyPath);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    public Deployment refused() {
        return new Deployment(name, war, "");
    }

    boolean isRefused() {
        return readyPath.isEmpty();
    }
}
