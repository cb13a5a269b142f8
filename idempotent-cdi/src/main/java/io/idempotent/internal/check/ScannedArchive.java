// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.check;

import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import io.idempotent.internal.bridge.ArchiveContents;
import io.idempotent.internal.declaration.Modules;
import io.idempotent.internal.server.wildfly.WildFlyModules;
import io.idempotent.internal.support.settings.Findings;
import io.idempotent.internal.support.settings.HttpSettings;
import io.idempotent.internal.support.settings.SettingsReader;
import org.eclipse.microprofile.config.ConfigProvider;

/** Finds the idempotent classes of an application by scanning its archive, without a CDI container. */
public final class ScannedArchive implements ArchiveContents {
    /** Creates the instance for {@code ServiceLoader}, which needs a public constructor. */
    public ScannedArchive() {
        // There is no state to set up, because ArchiveIndex retains what it has read.
    }

    @Override
    public List<Class<?>> idempotentClasses() {
        Findings findings = new Findings(SettingsReader.read(ConfigProvider.getConfig()));
        ArchiveIndex archive = ArchiveIndex.of(new Components(Set.of(), Set.of(), Set.of(), Set.of()).files());
        archive.warnings().forEach(findings::warn);
        List<ClassLoader> modules =
                new ArrayList<>(List.of(Thread.currentThread().getContextClassLoader()));
        archive.webModules().forEach(path -> WildFlyModules.loaderOf(path).ifPresent(modules::add));
        return archive.annotatedClasses().stream()
                .flatMap(name -> loadFromEach(modules, name))
                .distinct()
                .filter(type -> !Modifier.isAbstract(type.getModifiers()))
                .filter(type -> !BeanClassCheck.idempotentMethods(type).isEmpty())
                .toList();
    }

    private static Stream<Class<?>> loadFromEach(List<ClassLoader> modules, String className) {
        return modules.stream().flatMap(module -> Modules.load(className, module).stream());
    }

    @Override
    public HttpSettings settings(Class<?> type) {
        return Modules.seeing(
                type, () -> SettingsReader.read(ConfigProvider.getConfig()).http());
    }
}
