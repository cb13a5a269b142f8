// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

import io.agroal.api.AgroalDataSource;

/** Starts an application with the jar that this class's loader has. Only {@link PreviousRelease} creates it. */
public final class CallsOfRelease implements Calls {
    private final DurableApplication application;
    private final InboxRows rows;

    /** The arguments are those of {@link DurableApplication}, in types that both class loaders share. */
    public CallsOfRelease(
            String book, String insertIfAbsent, AgroalDataSource pool, Map<String, String> options, String workload) {
        Inbox.Sql sql = new Inbox.Sql(List.of(), book, insertIfAbsent);
        application = new DurableApplication(sql, pool, options, Workload.valueOf(workload));
        rows = new InboxRows(application);
    }

    @Override
    public List<Callable<?>> ofInbox(String row) throws Exception {
        return toCalls(rows.pairs(row).stream().map(InboxRows.Pair::library).toList());
    }

    @Override
    public List<Callable<?>> ofFeatures(List<Integer> factors) throws Exception {
        List<JavaFeatures.Pair> pairs = new JavaFeatures(application).at(factors);
        return toCalls(pairs.stream().map(JavaFeatures.Pair::library).toList());
    }

    @Override
    public Callable<?> first() throws Exception {
        return ofInbox("reserved").getFirst();
    }

    private static List<Callable<?>> toCalls(List<Way> ways) {
        return ways.stream()
                .<Callable<?>>map(way -> () -> {
                    way.work().call(0, 0);
                    return true;
                })
                .toList();
    }

    @Override
    public long executions() {
        return application.bean(Ledger.class).runs();
    }

    @Override
    public void close() {
        rows.close();
    }
}
