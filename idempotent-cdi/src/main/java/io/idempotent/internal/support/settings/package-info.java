// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors

/**
 * Reads the library's settings, and reports problems in the application and its configuration.
 *
 * <p>{@code Configuration} looks up every setting and override in MicroProfile Config. {@code SettingsReader} reads the
 * values into {@code Settings}, and {@code SettingsCheck} finds what is configured but would not apply.
 *
 * <p>A {@code Problem} is one finding, with a number from the catalogue {@code Message}. {@code Findings} reports the
 * problems that checks find, and {@code Warnings} logs those that occur at run time. Both apply
 * {@code idempotent.suppress-checks}.
 *
 * <p>Internal: may change any day.
 */
@NullMarked
package io.idempotent.internal.support.settings;

import org.jspecify.annotations.NullMarked;
