// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.support.settings;

import org.eclipse.microprofile.config.spi.ConfigSource;

/** A config source that is no file but certainly belongs to the application, such as the settings of a test. */
public interface OwnSource extends ConfigSource {}
