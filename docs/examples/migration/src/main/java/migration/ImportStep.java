// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package migration;

import java.util.List;

import jakarta.batch.api.BatchProperty;
import jakarta.batch.api.chunk.AbstractItemReader;
import jakarta.batch.api.chunk.AbstractItemWriter;
import jakarta.batch.api.chunk.ItemProcessor;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import jakarta.inject.Named;

/** The parts of the step in {@code META-INF/batch-jobs/import.xml}. */
public final class ImportStep {
    private ImportStep() {}

    /** Stands for a file with the lines 1 to 9. */
    @Named
    @Dependent
    public static class LineReader extends AbstractItemReader {
        @Inject
        @BatchProperty
        String file;

        @Inject
        @BatchProperty
        String badLine;

        private int next = 1;

        @Override
        public Object readItem() {
            int number = next++;
            return number < 10
                    ? new LineImport.Line(file, number, String.valueOf(number).equals(badLine))
                    : null;
        }
    }

    @Named
    @Dependent
    public static class LineProcessor implements ItemProcessor {
        @Inject
        LineImport lines;

        @Inject
        @BatchProperty
        String variant;

        @Override
        public Object processItem(Object item) throws BadLineException {
            if (variant.equals("harmed")) {
                lines.harmed((LineImport.Line) item);
            } else {
                lines.importLine((LineImport.Line) item);
            }
            return item;
        }
    }

    @Named
    @Dependent
    public static class EmptyWriter extends AbstractItemWriter {
        @Override
        public void writeItems(List<Object> items) {
            // A chunk needs a writer, but the processor has already stored the lines.
        }
    }
}
