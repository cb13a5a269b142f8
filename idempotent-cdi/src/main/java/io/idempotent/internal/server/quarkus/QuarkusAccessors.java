// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server.quarkus;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;

/**
 * Recognizes the public fields of entities for which Quarkus has generated accessors. Quarkus adds
 * {@code @XmlTransient} to such a field, so that JAXB uses the getter instead. It moves the application's own
 * {@code @XmlTransient} to that getter, where it still hides the property.
 *
 * <p>Products: Quarkus 3.33. Tests: {@code DuplicateMomentsIT}.
 */
public final class QuarkusAccessors {
    private QuarkusAccessors() {}

    /**
     * Returns whether Quarkus has generated a setter for a field of an entity. The parameter of such a setter has no
     * name, whereas the sources of a Quarkus application are compiled with {@code -parameters}.
     *
     * @param accessor a method of the field's class that belongs to the same property
     */
    public static boolean isGeneratedSetter(Field field, Method accessor) {
        // Quarkus makes the field protected, but leaves an id public.
        boolean wasPublic = Modifier.isProtected(field.getModifiers()) || Modifier.isPublic(field.getModifiers());
        return wasPublic
                && accessor.getParameterCount() == 1
                && !accessor.getParameters()[0].isNamePresent()
                && Quarkus.hasHibernate();
    }
}
