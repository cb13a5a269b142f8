// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.forms;

import java.lang.reflect.Field;
import java.time.Clock;
import java.time.Duration;
import java.util.Set;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.security.enterprise.credential.UsernamePasswordCredential;
import jakarta.security.enterprise.identitystore.CredentialValidationResult;
import jakarta.security.enterprise.identitystore.IdentityStore;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;

/** What the test adds to the shop's WAR. */
@Path("token-age/{hours}")
@ApplicationScoped
public class ShopControls {
    /** Sets the clock of the library's tokens back, so that those which are issued now are old afterwards. */
    @GET
    public String setTokenAge(@PathParam("hours") int hours) throws ReflectiveOperationException {
        Class<?> type = Class.forName("io.idempotent.jaxrs.internal.token.Tokens");
        Field clock = type.getDeclaredField("clock");
        clock.setAccessible(true);
        BeanManager beans = CDI.current().getBeanManager();
        clock.set(
                instance(beans, beans.resolve(beans.getBeans(type))),
                Clock.offset(Clock.systemUTC(), Duration.ofHours(-hours)));
        return "set";
    }

    private static <T> T instance(BeanManager beans, Bean<T> bean) {
        return beans.getContext(bean.getScope()).get(bean, beans.createCreationalContext(bean));
    }

    /** Admits any name, so that each case has customers of its own. */
    @ApplicationScoped
    public static class Customers implements IdentityStore {
        public CredentialValidationResult validate(UsernamePasswordCredential login) {
            return new CredentialValidationResult(login.getCaller(), Set.of("customer"));
        }
    }
}
