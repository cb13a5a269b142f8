// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.support.types;

import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * Looks behind a view such as {@link Collections#unmodifiableList} without reading an element, which would load a lazy
 * JPA relation. The JDK hides the view's field from reflection, but shows its value to a serializer.
 */
public final class CollectionViews {
    private static final Pattern NAME =
            Pattern.compile("java\\.util\\.Collections\\$(Unmodifiable|Synchronized|Checked).*");
    private static final PerClass<Boolean> IS_VIEW =
            new PerClass<>(type -> NAME.matcher(type.getName()).matches());

    private CollectionViews() {}

    /** Returns the collection or map that a view shows, unless the object is no view, or shows one of the JDK's own. */
    public static Optional<Object> findBacking(Object container) {
        if (!IS_VIEW.get(container.getClass())) {
            return Optional.empty();
        }
        try (FieldReader reader = new FieldReader()) {
            reader.writeObject(container);
            return Optional.ofNullable(reader.backing).filter(found -> !JdkClasses.contains(found.getClass()));
        } catch (IOException notSerializable) {
            return Optional.empty();
        }
    }

    /** Follows the fields of views, and writes no other object. */
    @NotThreadSafe
    private static final class FieldReader extends ObjectOutputStream {
        private @Nullable Object backing;

        FieldReader() throws IOException {
            super(OutputStream.nullOutputStream());
            enableReplaceObject(true);
        }

        @Override
        protected @Nullable Object replaceObject(Object value) {
            if (IS_VIEW.get(value.getClass())) {
                return value;
            }
            if (value instanceof Collection<?> || value instanceof Map<?, ?>) {
                backing = value;
            }
            return null;
        }
    }
}
