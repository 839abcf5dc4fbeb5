/** Small networks behind home routers, in virtual time. */
package io.omerta.node.mesh.homes;
