// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import io.idempotent.KeyType;
import io.idempotent.internal.protocol.operation.Definition;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.settings.Settings;

/** Checks an operation whose records are in Redis alone, where no database makes up for a shared or missing key. */
public final class RedisAloneCheck {
    private static final String PLACE = "idempotent.redis";

    private RedisAloneCheck() {}

    /**
     * Returns the errors. Their texts do not depend on the operation, so that a deployment reports each of them once.
     *
     * @param eviction the policy by which Redis evicts keys, if it has reported one
     */
    public static List<Problem> problems(Definition definition, Settings.Redis redis, Optional<String> eviction) {
        List<Problem> problems = new ArrayList<>();
        if (lacksPrefix(redis) || (needsRetention(definition) && !redis.isRetentionSet())) {
            problems.add(new Problem(Message.REDIS_ALONE_UNDECIDED, PLACE, describeMissingSettings(redis)));
        }
        eviction.ifPresent(policy -> problems.add(new Problem(
                Message.UNSAFE_REDIS,
                PLACE,
                "Redis is the only store of an operation, but evicts keys when its memory is full, and a duplicate"
                        + " then runs again. Change its maxmemory-policy from " + policy + " to noeviction")));
        return problems;
    }

    private static boolean lacksPrefix(Settings.Redis redis) {
        return !redis.isKeyPrefixSet() && redis.tablePrefix().isEmpty();
    }

    /** A lock leaves no record, and that of a token lasts as long as the token can be used. */
    private static boolean needsRetention(Definition definition) {
        return !definition.isRetentionDeclared() && !definition.isLock() && definition.type() != KeyType.TOKEN;
    }

    private static String describeMissingSettings(Settings.Redis redis) {
        List<String> remedies = new ArrayList<>();
        List<String> earlier = new ArrayList<>();
        if (lacksPrefix(redis)) {
            remedies.add("Set idempotent.redis.key-prefix to this service's name, such as shop:, because services"
                    + " with one prefix get each other's results.");
            earlier.add("idempotent.redis.key-prefix=idempotent:");
        }
        if (!redis.isRetentionSet()) {
            remedies.add("Set idempotent.redis.retention, or each operation's 'retention', to the time for which"
                    + " senders retry, because a later duplicate runs again.");
            earlier.add("idempotent.redis.retention=24h");
        }
        return "an operation has its records in Redis alone. If it writes to a database, set idempotent.datasource, and do not make it VOLATILE. Otherwise: "
                + String.join(" ", remedies) + " If the application has run without a value, keep its records with "
                + String.join(" and ", earlier);
    }
}
