// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.util.List;
import java.util.Optional;

/**
 * Compares every feature with its hand-written equivalent, at a usual size and at ten times that. The table shows which
 * feature to tune next, and whether a cost grows faster than its input.
 */
final class CostsPart implements Part {
    private static final List<Integer> FACTORS = List.of(1, 10);

    /** One cell of the table. */
    record Cell(String feature, int factor, Series ratio, Optional<Series> toPrevious) {}

    private final boolean includesHttp;

    CostsPart(boolean includesHttp) {
        this.includesHttp = includesHttp;
    }

    @Override
    public void run(Setting setting) throws Exception {
        Grid grid = new Grid();
        try (PostgresUnderTest postgres = new PostgresUnderTest()) {
            add(new JavaCosts(postgres, setting.length()).measure(FACTORS), grid);
            if (includesHttp) {
                add(new HttpCosts(postgres, setting).measure(FACTORS), grid);
            }
        }
        String title = "The cost of a call, as a multiple of its hand-written equivalent";
        if (includesHttp) {
            grid.publish(setting.report(), Page.INTERNALS, title);
        } else {
            grid.report(setting.report(), title);
        }
    }

    private static void add(List<Cell> cells, Grid grid) {
        for (Cell cell : cells) {
            String size = cell.factor() == 1 ? "usual size" : cell.factor() + " times that";
            grid.add(cell.feature(), size, cell.ratio());
            cell.toPrevious()
                    .ifPresent(ratio -> grid.add(cell.feature(), size + ", to " + PreviousRelease.VERSION, ratio));
        }
    }
}
