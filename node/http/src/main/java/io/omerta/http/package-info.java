/**
 * The one HTTP client, for container images, Debian packages and language models. {@link io.omerta.http.Http} makes a single attempt
 * at a request; its caller repeats it, so that retries are never multiplied.
 *
 * <p>Imports no other module.
 */
@NullMarked
package io.omerta.http;

import org.jspecify.annotations.NullMarked;
