// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.ejb;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import io.idempotent.junit.IdempotentTest;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** Writes the verdicts of {@code @IdempotentTest} to the file that the system property {@code verdicts} names. */
@IdempotentTest(settings = "idempotent-junit.ejbs=true")
class WithoutServer {
    public static void main(String[] arguments) throws Throwable {
        var request = LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectClass(WithoutServer.class));
        var listener = new SummaryGeneratingListener();
        LauncherFactory.create().execute(request.build(), listener);
        if (listener.getSummary().getTotalFailureCount() > 0) {
            throw listener.getSummary().getFailures().get(0).getException();
        }
    }

    @Test
    void writeVerdicts(Verdicts verdicts) throws Exception {
        List<String> lines = new ArrayList<>();
        for (String program : verdicts.listPrograms().lines().toList()) {
            lines.add(verdicts.judge(program));
        }
        Files.write(Path.of(System.getProperty("verdicts")), lines);
    }
}
