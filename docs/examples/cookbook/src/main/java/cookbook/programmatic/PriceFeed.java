// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.programmatic;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import jakarta.enterprise.context.ApplicationScoped;

/** Stands in for a remote system that rejects a write with a smaller fencing token than it has seen for that catalog. */
@ApplicationScoped
public class PriceFeed {
    private final Map<String, Long> highestTokens = new HashMap<>();
    private final List<String> published = new ArrayList<>();

    public synchronized void publish(String catalog, String page, long fencingToken) {
        if (fencingToken < highestTokens.getOrDefault(catalog, Long.MIN_VALUE)) {
            throw new IllegalStateException("A later attempt has written " + catalog);
        }
        highestTokens.put(catalog, fencingToken);
        published.add(page);
    }

    public synchronized List<String> published() {
        return List.copyOf(published);
    }
}
