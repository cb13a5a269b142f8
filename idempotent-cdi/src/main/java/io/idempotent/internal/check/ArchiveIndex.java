// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.check;

import java.net.URL;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.idempotent.internal.server.ArchiveFiles;
import io.idempotent.internal.support.settings.Problem;

/**
 * Describes the classes with {@code @Idempotent} in a WAR or an EAR, whether CDI knows those classes or not. No class is
 * loaded for that. The deployment checks and the OpenAPI filter share one index, because a large archive takes seconds
 * to read.
 *
 * @param annotatedClasses the sorted names of the classes that refer to {@code @Idempotent}, or to an annotation that
 *     carries it, and the names of their subclasses
 * @param usedClasses those of the annotated classes that another class has as the type of a field or variable
 * @param inDescriptors the names that occur in batch job definitions and deployment descriptors
 * @param webModules the paths of the WARs inside the EAR
 * @param warnings a warning for each archive or descriptor that could not be read to its end
 */
record ArchiveIndex(
        List<String> annotatedClasses,
        Set<String> usedClasses,
        Set<String> inDescriptors,
        Set<String> webModules,
        List<Problem> warnings) {
    private static final System.Logger LOG = System.getLogger("io.idempotent");

    /** Holds the indexes by deployment and by root URLs. A redeployed archive has the same URLs, but a new class loader. */
    private static final Map<ClassLoader, Map<Set<String>, ArchiveIndex>> BY_DEPLOYMENT = new WeakHashMap<>();

    /**
     * Returns the index of the WAR or EAR that contains the given files, and reads that archive if this is the first
     * call of its deployment.
     *
     * @param files the URLs of some of the application's files; URLs outside a WAR or EAR are ignored
     */
    static synchronized ArchiveIndex of(Stream<URL> files) {
        Set<String> roots = files.flatMap(file -> ArchiveFiles.applicationOf(file.toExternalForm()).stream())
                .collect(Collectors.toCollection(LinkedHashSet::new));
        return BY_DEPLOYMENT
                .computeIfAbsent(findLoaderOfDeployment(), any -> new HashMap<>())
                .computeIfAbsent(roots, ArchiveIndex::read);
    }

    /**
     * Returns a class loader that ends with the current deployment. The library's own is preferred, because each module
     * of an EAR has another context class loader.
     */
    private static ClassLoader findLoaderOfDeployment() {
        return Components.isInApplication(ArchiveIndex.class)
                ? ArchiveIndex.class.getClassLoader()
                : Thread.currentThread().getContextClassLoader();
    }

    private static ArchiveIndex read(Set<String> roots) {
        LOG.log(System.Logger.Level.DEBUG, () -> "Searching " + roots + " for @Idempotent");
        return ArchiveScan.index(roots);
    }

    /** Returns whether a batch job definition or a deployment descriptor mentions the name of the class. */
    boolean isInDescriptor(Class<?> type) {
        return inDescriptors.contains(type.getName());
    }

    /** Returns whether another class of the archive has a field or variable of the given annotated type. */
    boolean isUsed(Class<?> type) {
        return usedClasses.contains(type.getName());
    }
}
