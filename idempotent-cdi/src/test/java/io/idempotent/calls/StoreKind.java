// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import io.idempotent.testing.Application;
import io.idempotent.testing.RedisProcess;
import io.idempotent.testing.StoreBean;

/** The stores that an application can be deployed on. */
public enum StoreKind {
    MEMORY(false, false),
    REDIS(true, false),
    SQL(false, true),
    TIERED(true, true),
    CUSTOM(false, true);

    private final boolean redis;
    private final boolean durable;

    StoreKind(boolean redis, boolean durable) {
        this.redis = redis;
        this.durable = durable;
    }

    public boolean isDurable() {
        return durable;
    }

    public Deployed deploy(Class<?>... beans) {
        return deploy(Map.of(), beans);
    }

    public Deployed deploy(Map<String, String> more, Class<?>... beans) {
        Map<String, String> settings = new HashMap<>(Map.of("idempotent.max-result", "10000"));
        settings.putAll(more);
        Optional<RedisProcess> process = redis ? Optional.of(RedisProcess.started()) : Optional.empty();
        process.ifPresent(started -> settings.put("idempotent.redis.address", started.address()));
        List<Class<?>> all = new ArrayList<>(List.of(beans));
        if (this == CUSTOM) {
            settings.put("idempotent.store", "custom");
            all.add(StoreBean.class);
        } else if (durable) {
            settings.put("idempotent.datasource", "default");
        }
        if (!redis && !durable) {
            settings.put("idempotent.store", "memory");
        }
        Application application = Application.start(settings, all.toArray(Class<?>[]::new));
        application.execute(Ledger.table(application.database()));
        return new Deployed(application, process);
    }

    /** An application that runs, with whatever it needs. */
    public record Deployed(Application application, Optional<RedisProcess> redis) implements AutoCloseable {
        public <T> T bean(Class<T> type) {
            return application.bean(type);
        }

        public long rows(String order) throws Exception {
            return bean(Ledger.class).rows(order);
        }

        @Override
        public void close() {
            application.close();
            redis.ifPresent(RedisProcess::close);
        }
    }
}
