// Peaks and watts are those of the makers' data sheets, for the SXM or OAM boards, without sparsity. The memory is the total that
// nvidia-smi or rocm-smi reports.
//
// Launch time and efficiencies are measured for A100 and H100 (the matrix products in data/profiling of microsoft/vidur). Older
// GPUs are given the A100's, newer ones the H100's. The H100's sustained efficiency and tensor overlap together give the
// 430 Tflop/s of Llama 3 405B on 8192 GPUs (The Llama 3 Herd of Models, 2024, table 4), with one layer a chunk. Fused attention
// reaches half of the A100's peak (Dao 2023, section 4.1); the H100's share is calibrated on NeMo's runs with long sequences.
//
// `inside` is two thirds of the link's rate each way: an all-reduce over eight A100 reaches 200 of 300 GB/s (vidur, a100_dgx).
// `port` is that of the maker's own server; of the K80 that of EC2's p2.8xlarge.
//
// The GPUs from the H100 PCIe on are those used for inference. Their ports are assumed, and all but the H20 are linked by PCIe.
// The peaks of GeForce cards are those with 32-bit accumulation, which engines use. The RTX PRO 6000 is the Server Edition; its
// peaks are the Workstation Edition's, scaled by their 32-bit peaks of 120 and 126 Tflop/s.
#include "core/model/platform/gpu_catalogue.h"

namespace loom {

namespace {

// In Tflop/s, GB, GB/s and W; the port in Gb/s, and the reported memory in MiB.
struct GpuSheet {
    const char* name;
    double peak32, peak16, peak8, memory, memoryBandwidth, watts, link, port, reportedMemory;
};
struct GpuLosses {
    double launch, compute, memory, sustained, attention, tensorOverlap;
    bool padsDecodes = true;
    double linkThirds = 2;  // of the link's rate, in an all-reduce
};
constexpr GpuLosses kAmpereLosses{5.1e-6, 0.77, 0.80, 0.77, 0.5, 0}, kHopperLosses{3.8e-6, 0.70, 0.88, 0.58, 0.33, 0.22, false};
// Over PCIe 5 an all-reduce reaches 28 to 35 of 63 GB/s (github.com/NVIDIA/nccl/issues/1639). The launch time and the first two
// efficiencies of the RTX 4090 and the RTX PRO 6000 are those of the matrix products of Llama 3.1 8B with 1 and 2048 tokens in
// profiler/perf of casys-kaist/LLMServingSim, whose bench/examples state 16 GB/s between two RTX PRO 6000.
constexpr GpuLosses kAdaLosses{3.8e-6, 0.70, 0.88, 0.58, 0.33, 0, true, 1.5},
    kGeForceLosses{2e-6, 1, 0.94, 0.77, 0.5, 0, true, 1.5}, kRtxProLosses{2e-6, 0.85, 0.915, 0.58, 0.33, 0, true, 0.76};

Gpu gpuOfSheet(const GpuSheet& sheet, const GpuLosses& losses) {
    return {.name = sheet.name,
            .peak32 = sheet.peak32 * 1e12,
            .peak16 = sheet.peak16 * 1e12,
            .peak8 = sheet.peak8 * 1e12,
            .memory = sheet.reportedMemory * 0x1p20,
            .memoryBeyondSheet = sheet.reportedMemory * 0x1p20 - sheet.memory * 1e9,
            .memoryBandwidth = sheet.memoryBandwidth * 1e9,
            .launch = losses.launch,
            .computeEfficiency = losses.compute,
            .memoryEfficiency = losses.memory,
            .sustainedEfficiency = losses.sustained,
            .attentionEfficiency = losses.attention,
            .tensorOverlap = losses.tensorOverlap,
            .padsDecodes = losses.padsDecodes,
            .watts = sheet.watts,
            .inside = sheet.link * losses.linkThirds * 1e9 / 3,
            .port = sheet.port * 1e9 / 8};
}

}  // namespace

const std::vector<Gpu>& gpuCatalogue() {
    static const std::vector<Gpu> gpus{
        gpuOfSheet({"h100", 67, 989, 1979, 80, 3350, 700, 450, 400, 81559}, kHopperLosses),
        gpuOfSheet({"h200", 67, 989, 1979, 141, 4800, 700, 450, 400, 143771}, kHopperLosses),
        gpuOfSheet({"b200", 75, 2250, 4500, 180, 7700, 1000, 900, 400, 183359}, kHopperLosses),
        gpuOfSheet({"mi300x", 163, 1307, 2615, 192, 5300, 750, 448, 400, 196592}, kHopperLosses),
        gpuOfSheet({"a100", 19.5, 312, 0, 80, 2039, 400, 300, 200, 81920}, kAmpereLosses),
        gpuOfSheet({"a100-40", 19.5, 312, 0, 40, 1555, 400, 300, 200, 40960}, kAmpereLosses),
        gpuOfSheet({"v100", 15.7, 125, 0, 32, 900, 300, 150, 100, 32768}, kAmpereLosses),
        gpuOfSheet({"p100", 10.6, 21.2, 0, 16, 732, 300, 80, 100, 16384}, kAmpereLosses),
        gpuOfSheet({"k80", 4.37, 4.37, 0, 12, 240, 150, 15.75, 10, 11441},
                   kAmpereLosses),  // one of the board's two GPUs, on PCIe 3
        gpuOfSheet({"h100-pcie", 51.2, 756, 1513, 80, 2000, 350, 63, 200, 81559}, kHopperLosses),
        gpuOfSheet({"h20", 44, 148, 296, 96, 4000, 500, 450, 200, 97871}, kHopperLosses),
        gpuOfSheet({"l40s", 91.6, 362, 733, 48, 864, 350, 31.5, 100, 46068}, kAdaLosses),
        gpuOfSheet({"l4", 30.3, 121, 242, 24, 300, 72, 31.5, 25, 23034}, kAdaLosses),
        gpuOfSheet({"a10", 31.2, 125, 0, 24, 600, 150, 31.5, 25, 23028}, kAmpereLosses),
        gpuOfSheet({"t4", 8.1, 65, 0, 16, 320, 70, 15.75, 25, 15360}, kAmpereLosses),
        gpuOfSheet({"rtx-pro-6000", 120, 480, 960, 96, 1597, 600, 63, 200, 97887}, kRtxProLosses),
        gpuOfSheet({"rtx5090", 104.8, 209.5, 419, 32, 1792, 575, 63, 10, 32607}, kGeForceLosses),
        gpuOfSheet({"rtx4090", 82.6, 165.2, 330.3, 24, 1008, 450, 31.5, 10, 24564}, kGeForceLosses),
        gpuOfSheet({"rtx3090", 35.6, 71, 0, 24, 936, 350, 31.5, 10, 24576}, kAmpereLosses),
        gpuOfSheet({"a10g", 35, 70, 0, 24, 600, 300, 31.5, 25, 23028}, kAmpereLosses),
    };
    return gpus;
}

bool isGpuOfVersion17(const Gpu& gpu) {
    return std::string_view(" h100 h200 b200 mi300x a100 a100-40 v100 p100 k80 ").find(" " + gpu.name + " ") !=
           std::string_view::npos;
}

const Gpu* findGpu(std::string_view name) {
    for (const Gpu& gpu : gpuCatalogue())
        if (gpu.name == name) return &gpu;
    return nullptr;
}

}  // namespace loom
