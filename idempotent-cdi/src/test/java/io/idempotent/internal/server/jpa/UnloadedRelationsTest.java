// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server.jpa;

import java.net.URL;
import java.net.URLClassLoader;
import java.util.List;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The search for lazy relations is skipped only if neither the library nor the application can see EclipseLink. */
class UnloadedRelationsTest {
    private static final ClassLoader WITH_ECLIPSELINK = UnloadedRelationsTest.class.getClassLoader();
    private static final ClassLoader JDK = ClassLoader.getPlatformClassLoader();

    @ParameterizedTest
    @CsvSource({"false, false, false", "false, true, true", "true, false, true"})
    void eclipseLink_isFoundByEitherClassLoader(boolean librarySeesIt, boolean applicationSeesIt, boolean isPresent)
            throws Exception {
        URL jar = UnloadedRelations.class.getProtectionDomain().getCodeSource().getLocation();
        try (URLClassLoader library = new URLClassLoader(new URL[] {jar}, librarySeesIt ? WITH_ECLIPSELINK : JDK)) {
            List<ClassLoader> modules = List.of(JDK, applicationSeesIt ? WITH_ECLIPSELINK : JDK);
            Class<?> search = library.loadClass(UnloadedRelations.class.getName());

            assertThat(search.getMethod("isEclipseLinkPresent", List.class).invoke(null, modules))
                    .isEqualTo(isPresent);
        }
    }
}
