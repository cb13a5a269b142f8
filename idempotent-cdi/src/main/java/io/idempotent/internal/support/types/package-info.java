// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors

/**
 * Provides reflection helpers for classes and declared types.
 *
 * <p>{@code DeclaredTypes} walks class hierarchies and resolves generic types. {@code JdkClasses} and
 * {@code Transients} classify classes and fields, and {@code JsonTree} accesses the nodes of optional JSON libraries.
 * {@code PerClass} caches such results for each class. {@code ClassFile} reads the bytecode that reflection cannot
 * show, and {@code RecentClassFiles} caches it. {@code XmlElement} reads deployment descriptors.
 * {@code NotThreadSafe} marks the classes that one thread uses.
 *
 * <p>Internal: may change any day.
 */
@NullMarked
package io.idempotent.internal.support.types;

import org.jspecify.annotations.NullMarked;
