// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.platform;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks code that works around the behaviour of a product. To learn whether a new version still needs the workaround,
 * remove the code and run the named test.
 */
@Retention(RetentionPolicy.CLASS)
@Target({ElementType.TYPE, ElementType.METHOD, ElementType.FIELD})
@interface Workaround {
    String product();

    /** The versions of the product that the workaround is tested with. */
    String versions();

    /**
     * The test that covers the workaround, written as {@code Class#method}. The test is in this module, or among the
     * tests that run on real servers.
     */
    String test();
}
