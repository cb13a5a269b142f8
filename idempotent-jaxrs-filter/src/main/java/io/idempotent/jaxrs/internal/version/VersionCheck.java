// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.version;

import java.util.Optional;

import jakarta.enterprise.inject.build.compatible.spi.BuildCompatibleExtension;
import jakarta.enterprise.inject.build.compatible.spi.Discovery;
import jakarta.enterprise.inject.spi.DeploymentException;

import io.idempotent.internal.bridge.JarVersion;
import io.idempotent.jaxrs.internal.config.OptionalClasses;

/**
 * Fails the deployment if {@code idempotent-cdi} (the core jar) has another version than this jar, which uses its
 * internal classes. This is a build compatible extension, so the check also runs on CDI Lite, at build time.
 */
public class VersionCheck implements BuildCompatibleExtension {

    /** Compares the versions before the container loads this jar's beans, which may need classes that are missing. */
    @Discovery
    public void requireSameVersion() {
        Optional<String> other = coreVersion().filter(core -> !core.equals(JarVersion.COMPILED));
        if (other.isPresent()) {
            throw new DeploymentException("IDEMPOTENT-398 idempotent-jaxrs-filter " + JarVersion.COMPILED
                    + " cannot work with idempotent-cdi " + other.get()
                    + "; use the same version of both jars, for example by importing idempotent-bom");
        }
    }

    /** Returns empty if there is no core jar, which a REST client does not need. */
    private static Optional<String> coreVersion() {
        return OptionalClasses.find("io.idempotent.Idempotent", VersionCheck.class)
                .map(_ -> JarVersion.ofCoreJar());
    }
}
