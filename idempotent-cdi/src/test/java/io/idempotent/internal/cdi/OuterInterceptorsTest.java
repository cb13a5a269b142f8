// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.cdi;

import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.ToolProvider;

import jakarta.ejb.Stateless;

import io.idempotent.Idempotent;
import io.idempotent.internal.declaration.BeanMethod;
import io.idempotent.testing.Jars;
import org.jboss.weld.environment.se.Weld;
import org.jboss.weld.environment.se.WeldContainer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/** CDI does not report the interceptors that an {@code ejb-jar.xml} declares, so the bean class stands for them. */
class OuterInterceptorsTest {
    @TempDir
    Path module;

    @Test
    void ejb_hasUnknownInterceptors_ifItsModulesDescriptorBindsAny() throws Exception {
        Path source = Files.writeString(
                module.resolve("Desk.java"),
                "@jakarta.ejb.Stateless public class Desk { @io.idempotent.Idempotent public void book() {} }");
        String classPath = Jars.jarOf(Stateless.class) + File.pathSeparator + Jars.jarOf(Idempotent.class);
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-proc:none", "-cp", classPath, source.toString()))
                .isZero();

        try (WeldContainer container = new Weld()
                        .disableDiscovery()
                        .addBeanClasses(Beans.classes())
                        .initialize();
                URLClassLoader loader =
                        new URLClassLoader(new URL[] {module.toUri().toURL()})) {
            Class<?> desk = loader.loadClass("Desk");
            BeanMethod method = new BeanMethod(desk.getMethod("book"), desk);
            assertThat(OuterInterceptors.list(method, container.getBeanManager()))
                    .isEmpty();

            Path descriptor = Files.createDirectory(module.resolve("META-INF")).resolve("ejb-jar.xml");
            Files.writeString(descriptor, "<ejb-jar/>");
            assertThat(OuterInterceptors.list(method, container.getBeanManager()))
                    .isEmpty();

            Files.writeString(
                    descriptor, "<ejb-jar><assembly-descriptor><interceptor-binding/></assembly-descriptor></ejb-jar>");
            assertThat(OuterInterceptors.list(method, container.getBeanManager()))
                    .containsExactly(desk);
        }
    }
}
