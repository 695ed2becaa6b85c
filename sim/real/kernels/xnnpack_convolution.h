// A convolution layer for OpenCV's networks that XNNPACK computes.
#pragma once

namespace loom {

// Makes all networks that this process builds or reads from now on use the layer. On a processor that XNNPACK does not support,
// OpenCV keeps its own layer.
void registerXnnpackConvolution();

}  // namespace loom
