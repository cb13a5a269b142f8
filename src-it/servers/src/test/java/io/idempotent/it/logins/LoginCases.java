// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.logins;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;

import io.idempotent.it.logins.Client.Reply;
import io.idempotent.it.scenarios.logins.Account;
import org.junit.jupiter.api.function.Executable;

import static org.assertj.core.api.Assertions.assertThat;

/** Generates the cases of one login, in which two users and a guest send the same key and body. */
final class LoginCases {
    /** The security annotation of a resource method. */
    enum Access {
        UNANNOTATED,
        PERMIT_ALL,
        ROLES_ALLOWED
    }

    /** Where the key comes from. */
    enum Key {
        HEADER,
        TOKEN,
        /** The key is an argument of a method with {@code includePrincipal}. */
        BEAN
    }

    private final Login login;
    private final Set<ServerRule> rules;
    private final Client ann;
    private final Client bob;
    private final Client guest;

    /** Has Ann's name, but another subject in the JWT. */
    private final Client namesake;

    /** Claims to be Ann, but has invalid credentials. */
    private final Client impostor;

    LoginCases(Login login, URI application, IdentityProvider provider, ServerRule... rules) {
        this.rules = Set.of(rules);
        this.login = login;
        this.ann = new Client(application, () -> login.credentials(Account.ANN, provider));
        this.bob = new Client(application, () -> login.credentials(Account.BOB, provider));
        this.namesake = new Client(application, () -> Login.bearer(provider.signJwtOfNamesake(Account.ANN)));
        this.guest = Client.guest(application);
        this.impostor = new Client(application, () -> login.invalidCredentials(Account.ANN, provider));
    }

    /** Returns the cases of all keys and annotations, and those of responses that callers share. */
    Stream<Executable> ofValidCredentials() {
        boolean hasRoles = login != Login.OWN_FILTER || !rules.contains(ServerRule.ROLES_NEED_SERVERS_LOGIN);
        Stream<Executable> orders = Stream.of(Access.values())
                .filter(access -> hasRoles || access != Access.ROLES_ALLOWED)
                .flatMap(access -> Stream.of(Key.values()).map(key -> {
                    String path = "orders/" + segment(access) + "/" + segment(key);
                    return named(path, () -> assertSeparateOrders(path, access, key, "idempotent/token"));
                }));
        Stream<Executable> roles =
                hasRoles ? Stream.of(named("replay without the role", this::assertReplayNeedsRole)) : Stream.empty();
        Stream<Executable> namesakes =
                login == Login.JWT ? Stream.of(named("namesake", this::assertNamesakeIsRejected)) : Stream.empty();
        Stream<Executable> others = Stream.of(
                named("personal response", () -> assertResponseStaysPersonal("invoices/personal")),
                named("result of a bean", this::assertResultStaysPersonal),
                named("console", this::assertConsoleServesOperator));
        return Stream.of(orders, roles, namesakes, others).flatMap(cases -> cases);
    }

    /** Returns the cases of methods that run on an event loop of Quarkus. */
    Stream<Executable> onEventLoop() {
        Stream<Executable> orders = Stream.of(Key.values()).map(key -> {
            String path = "loop/" + segment(key);
            return named(path, () -> assertSeparateOrders(path, Access.UNANNOTATED, key, "loop/idempotent/token"));
        });
        return Stream.concat(
                orders, Stream.of(named("loop/personal", () -> assertResponseStaysPersonal("loop/personal"))));
    }

    /** A server may reject invalid credentials, or take their sender for a guest. */
    Executable ofInvalidCredentials() {
        return named("invalid credentials", () -> {
            for (String path : List.of("orders/unannotated/header", "orders/unannotated/bean", "invoices/personal")) {
                String key = newKey();
                Reply ofAnn = ann.post(path, key);
                Reply ofImpostor = impostor.post(path, key);
                assertThat(ofAnn.status()).as(path).isEqualTo(200);
                assertThat(ofImpostor.status()).as(path).isIn(200, 401, 403);
                assertThat(ofImpostor.body()).as(path).isNotEqualTo(ofAnn.body());
            }
        });
    }

    private void assertSeparateOrders(String path, Access access, Key kind, String tokenPath) {
        String shared = newKey();
        Function<Client, String> keyOf = client -> kind == Key.TOKEN ? client.fetchToken(tokenPath) : shared;
        boolean admitsGuests = kind != Key.BEAN && admitsGuests(access);
        List<Client> clients = admitsGuests ? List.of(ann, bob, guest) : List.of(ann, bob);
        List<String> keys = clients.stream().map(keyOf).toList();

        List<Reply> orders = postEach(clients, path, keys);
        List<Reply> replays = postEach(clients, path, keys);

        assertThat(orders).allMatch(order -> order.status() == 200 && !order.isMarkedAsReplay(), "is a new order");
        assertThat(orders).extracting(Reply::body).doesNotHaveDuplicates();
        assertThat(replays)
                .extracting(Reply::body)
                .isEqualTo(orders.stream().map(Reply::body).toList());
        if (!admitsGuests) {
            // On an event loop, Quarkus throws if CDI's Principal is read, and no user of the request can replace it.
            List<Integer> rejections = path.equals("loop/bean") ? List.of(500) : List.of(401, 403);
            assertThat(guest.post(path, keys.get(0)).status()).as("a guest").isIn(rejections);
        }
        if (kind == Key.TOKEN) {
            assertThat(bob.post(path, keys.get(0)).status()).as("Ann's token").isEqualTo(403);
        }
    }

    private boolean admitsGuests(Access access) {
        return switch (access) {
            case UNANNOTATED -> true;
            case PERMIT_ALL -> login != Login.BASIC || !rules.contains(ServerRule.PERMIT_ALL_NEEDS_PASSWORD);
            case ROLES_ALLOWED -> false;
        };
    }

    private static List<Reply> postEach(List<Client> clients, String path, List<String> keys) {
        List<Reply> replies = new ArrayList<>();
        for (int i = 0; i < clients.size(); i++) {
            replies.add(clients.get(i).post(path, keys.get(i)));
        }
        return replies;
    }

    private void assertResponseStaysPersonal(String path) {
        String key = newKey();
        Reply first = ann.post(path, key);

        assertThat(first.body()).as("what the response filter adds").contains(" for ");
        assertThat(ann.post(path, key)).isEqualTo(new Reply(200, first.body(), true));
        assertThat(List.of(bob.post(path, key), guest.post(path, key)))
                .allMatch(LoginCases::isNotAllowed, "is rejected");
    }

    private void assertResultStaysPersonal() {
        String key = newKey();
        Reply first = ann.post("invoices/bean", key);

        assertThat(first.status()).isEqualTo(200);
        assertThat(List.of(bob.post("invoices/bean", key), guest.post("invoices/bean", key)))
                .allMatch(LoginCases::isNotAllowed, "is rejected");
        assertThat(ann.post("invoices/bean", key).body()).isEqualTo(first.body());
    }

    private void assertNamesakeIsRejected() {
        for (String path : List.of("orders/unannotated/header", "orders/unannotated/bean", "invoices/bean")) {
            String key = newKey();
            assertThat(ann.post(path, key).status()).as(path).isEqualTo(200);

            assertThat(namesake.post(path, key)).as(path).matches(LoginCases::isNotAllowed, "is rejected");
        }
    }

    /** Returns the case of a WAR, whose servlet calls a bean. */
    Executable inServlet() {
        return named("servlet", () -> {
            String key = newKey();
            Reply first = ann.post("invoices/bean", key);

            assertThat(first.status()).isEqualTo(200);
            assertThat(guest.post("servlet/invoice", key).body()).as("a guest").isEqualTo("NOT_ALLOWED");
            assertThat(bob.post("servlet/invoice", key).body())
                    .as("another user")
                    .isEqualTo("NOT_ALLOWED");
            assertThat(guest.post("servlet/invoice", newKey()).body()).startsWith("order ");
        });
    }

    private static boolean isNotAllowed(Reply reply) {
        return reply.status() == 403 && reply.body().contains("not-allowed");
    }

    private void assertReplayNeedsRole() {
        String key = newKey();
        Reply first = ann.post("invoices/internal", key);

        assertThat(ann.post("invoices/internal", key)).isEqualTo(new Reply(200, first.body(), true));
        assertThat(bob.post("invoices/internal", key).status()).isEqualTo(403);
    }

    private void assertConsoleServesOperator() {
        assertThat(Stream.of(ann, bob).map(client -> client.get("idempotent/records?state=running")))
                .extracting(Reply::status)
                .containsExactly(200, 404);
    }

    private Executable named(String name, Runnable check) {
        return () -> {
            try {
                check.run();
            } catch (AssertionError failure) {
                throw new AssertionError(login + ", " + name + ": " + failure.getMessage(), failure);
            }
        };
    }

    private static String segment(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static String newKey() {
        return UUID.randomUUID().toString();
    }
}
