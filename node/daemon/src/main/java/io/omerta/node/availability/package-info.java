/** When a provider offers its VMs: hours, battery and load. Imports {@code node.platform}. */
@NullMarked
package io.omerta.node.availability;

import org.jspecify.annotations.NullMarked;
