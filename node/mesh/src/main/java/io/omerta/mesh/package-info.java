/**
 * The encrypted peer-to-peer mesh as a library; start with {@link io.omerta.mesh.Mesh}. Imports the mesh packages of
 * {@code node}, the protocol's keys and Netty.
 *
 * <p>A peer that starts without an invite creates a network. Any member that newcomers can reach on a fixed UDP port can invite
 * them. An invite also has the addresses of up to three neighbours, public ones first, and the inviter's own bootstrap peers if none
 * is public. Paths are preferred in the order UDP, TCP, relayed, and change without losing calls. Lost packets are retransmitted for
 * up to a minute.
 *
 * <p>The threads are daemon threads, so a server must keep its main thread alive. Warnings, such as of a busy TCP port, go to the
 * {@code System.Logger} named {@code io.omerta.mesh.Mesh}.
 *
 * <p>The send queue for a peer holds about 8 MiB. A peer seeks 64 of its 1,024 connections by itself, and accepts 512 over TCP, with
 * 128 KiB queued for each. Linux caps the 4 MiB socket buffers at {@code net.core.rmem_max} and {@code net.core.wmem_max}; raise both
 * for fast transfers.
 */
@NullMarked
package io.omerta.mesh;

import org.jspecify.annotations.NullMarked;
