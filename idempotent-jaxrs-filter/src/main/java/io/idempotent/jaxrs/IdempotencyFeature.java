// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs;

import java.util.List;
import java.util.Optional;
import java.util.Set;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.ws.rs.container.DynamicFeature;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.FeatureContext;
import jakarta.ws.rs.ext.Provider;
import jakarta.ws.rs.ext.Providers;

import io.idempotent.jaxrs.internal.replay.Answers;
import io.idempotent.jaxrs.internal.replay.Resource;
import io.idempotent.jaxrs.internal.request.RequestBody;
import io.idempotent.spi.Attempts;
import io.idempotent.spi.Binding;
import io.idempotent.spi.HttpSettings;
import org.jspecify.annotations.Nullable;

/**
 * Puts a guard in front of each resource method whose key comes with the request, sub-resources included; all others are
 * left alone.
 */
@Provider
@ApplicationScoped
public class IdempotencyFeature implements DynamicFeature {
    @Context
    volatile @Nullable Providers providers;

    /** For the server. */
    public IdempotencyFeature() {
        // The server injects what is asked for.
    }

    @Override
    public void configure(ResourceInfo info, FeatureContext context) {
        Resource resource = Resource.of(info.getResourceMethod(), served(info.getResourceClass()));
        if (context.getConfiguration().isRegistered(GuardedRequestFilter.class)
                || Binding.inRequest(resource.method(), resource.type()).isEmpty()) {
            return;
        }
        HttpSettings settings = CDI.current().select(Attempts.class).get().settings();
        Answers answers = new Answers(resource, settings.maxBody(), providers(context));
        context.register(new RequestBody.Multipart(resource, settings.keyHeader(), settings.maxRequestBody()));
        context.register(new GuardedRequestFilter(answers));
        answers.register(context);
    }

    /**
     * RESTEasy names an interface where the path of the class stands there; the guard stands on its bean. An enterprise bean with
     * {@code @LocalBean} is no bean of that interface.
     */
    private static Class<?> served(Class<?> named) {
        if (!named.isInterface()) {
            return named;
        }
        Set<Bean<?>> beans = CDI.current().getBeanContainer().getBeans(named);
        List<Class<?>> classes = beans.isEmpty()
                ? CDI.current().select(Attempts.class).get().guardedClasses().stream()
                        .filter(named::isAssignableFrom)
                        .toList()
                : beans.stream().<Class<?>>map(Bean::getBeanClass).toList();
        return classes.size() == 1 ? classes.get(0) : named;
    }

    /** What RESTEasy injects is known to the threads of requests alone, and some methods end on others. */
    private Optional<Providers> providers(FeatureContext context) {
        return context.getConfiguration() instanceof Providers known
                ? Optional.of(known)
                : Optional.ofNullable(providers);
    }
}
