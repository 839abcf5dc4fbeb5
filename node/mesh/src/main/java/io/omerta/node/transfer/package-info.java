/**
 * Messages of up to a mebibyte over datagrams that get lost, overtaken or doubled: cut into fragments, repeated one by one
 * until they are acknowledged, paced by what the path carries, and delivered at most once. Knows neither keys nor sockets;
 * time is a parameter. Imports nothing of the project.
 */
@NullMarked
package io.omerta.node.transfer;

import org.jspecify.annotations.NullMarked;
