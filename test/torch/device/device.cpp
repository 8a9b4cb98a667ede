// A PyTorch device in host memory. It computes with the CPU's kernels, but has the rules of a GPU. See mock_gpu.py.
#include <ATen/CPUGeneratorImpl.h>
#include <ATen/EmptyTensor.h>
#include <ATen/detail/PrivateUse1HooksInterface.h>
#include <ATen/native/CPUFallback.h>
#include <ATen/ops/_reshape_alias_native.h>
#include <ATen/ops/as_strided_native.h>
#include <ATen/ops/from_blob.h>
#include <ATen/ops/view_native.h>
#include <c10/core/impl/alloc_cpu.h>
#include <torch/library.h>

using namespace at;
using std::optional;
extern "C" { long kernels = 0, waits = 0, like_mps = 0; }
static const Device HERE(kPrivateUse1, 0);
static const DispatchKeySet KEYS(DispatchKey::PrivateUse1);
static thread_local int depth = 0;  // above 0 within a kernel, whose own copies are not waits

static struct : Allocator {
  DataPtr allocate(size_t n) override {
    void* p = c10::alloc_cpu(n);
    if (p) memset(p, 0xff, n);  // memory that was never written reads as NaN
    return {p, p, c10::free_cpu, HERE};
  }
  void copy_data(void* to, const void* from, size_t n) const override { memcpy(to, from, n); }
} memory;

struct Guard : c10::impl::NoOpDeviceGuardImpl<kPrivateUse1> {
  Device getDevice() const override { return HERE; }
  Device exchangeDevice(Device) const override { return HERE; }
  Stream getStream(Device) const noexcept override { return Stream(Stream::DEFAULT, HERE); }
  Stream exchangeStream(Stream s) const noexcept override { return s; }
  void record(void**, const Stream&, DeviceIndex, c10::EventFlag) const override {}
  void block(void*, const Stream&) const override {}
};
C10_REGISTER_GUARD_IMPL(PrivateUse1, Guard);

struct Random : CPUGeneratorImpl {
  Generator host = at::detail::createCPUGenerator();
  Random() { device_ = HERE, key_set_ = KEYS; }
  void set_current_seed(uint64_t seed) override { host.set_current_seed(seed); }
};

// The default generator starts with a random seed, as in getDefaultCUDAGenerator of PyTorch's CUDAGeneratorImpl.cpp.
// The CPU's kernels only know the CPU's default generator, so the two exchange their states around each draw.
extern "C" void swap_generators() {
  static Generator device = at::detail::createCPUGenerator(c10::detail::getNonDeterministicRandom());
  Generator host = at::detail::getDefaultCPUGenerator();
  Tensor state = host.get_state();
  host.set_state(device.get_state());
  device.set_state(state);
}
struct DeviceGenerator {
  DeviceGenerator() { swap_generators(); }
  ~DeviceGenerator() { swap_generators(); }
};

struct Hooks : PrivateUse1HooksInterface {
  bool isBuilt() const override { return true; }
  bool isAvailable() const override { return true; }
  bool hasPrimaryContext(DeviceIndex) const override { return true; }
  Generator getNewGenerator(DeviceIndex) const override { return make_generator<Random>(); }
};
static const int registered = (c10::SetAllocator(kPrivateUse1, &memory), RegisterPrivateUse1HooksInterface(new Hooks), 0);

static ScalarType allowed(optional<ScalarType> given) {
  TORCH_CHECK_TYPE(!like_mps || c10::dtype_or_default(given) != kDouble, "MPS has no float64");
  return c10::dtype_or_default(given);
}
static Tensor onHost(const Tensor& t) {
  return t.is_cpu() ? t : from_blob(t.data_ptr(), t.sizes(), t.strides(), t.options().device(kCPU));
}
static Tensor copyFrom(const Tensor& from, const Tensor& to, bool nonBlocking) {
  if (!depth) ++(from.device() != to.device() && !nonBlocking ? waits : kernels);
  if (to.numel()) onHost(to).copy_(onHost(from));
  return to;
}
static const Tensor& resizeTo(const Tensor& t, IntArrayRef size, optional<MemoryFormat>) {
  if (t.sizes() == size) return t;
  t.unsafeGetTensorImpl()->set_sizes_contiguous(size);
  size_t bytes = (t.storage_offset() + t.numel()) * t.itemsize();
  if (bytes > t.storage().nbytes()) t.storage().set_data_ptr_noswap(memory.allocate(bytes)), t.storage().set_nbytes(bytes);
  return t;
}
static Tensor& setStorage(Tensor& t, Storage storage, int64_t offset, IntArrayRef size, IntArrayRef strides) {
  t.unsafeGetTensorImpl()->set_storage_keep_dtype(storage);
  t.unsafeGetTensorImpl()->set_sizes_and_strides(size, strides, offset);
  return t;
}

static void kernel(const c10::OperatorHandle& op, torch::jit::Stack* stack) {
  const auto& name = op.schema().name();
  auto check = [&](const Tensor& t) {
    TORCH_CHECK(!t.defined() || !t.is_cpu() || t.dim() == 0, name, ": expected all tensors on the same device");
  };
  for (auto v = stack->end() - op.schema().arguments().size(); v != stack->end(); ++v) {
    if (v->isTensor()) check(v->toTensor());
    if (v->isTensorList()) for (const Tensor& t : v->toTensorVector()) check(t);
    if (v->isGenerator()) {
      TORCH_CHECK(v->toGenerator().device() == HERE, name, ": the generator is on another device");
      *v = Generator(v->toGenerator().get<Random>()->host);
    }
  }
  if (name == "aten::native_batch_norm")  // its schema does not say that it writes the statistics
    for (auto v : {stack->end() - 5, stack->end() - 4})
      if (v->isTensor() && v->toTensor().defined()) *v = onHost(v->toTensor());
  ++kernels;
  for (auto one : {"aten::_local_scalar_dense", "aten::nonzero", "aten::equal", "aten::bincount"}) waits += name == one;
  optional<DeviceGenerator> generator;
  if (!depth && op.hasTag(Tag::nondeterministic_seeded)) generator.emplace();
  struct Inside { Inside() { ++depth; } ~Inside() { --depth; } } inside;
  native::cpu_fallback(op, stack, true);
}

#define OPTIONS optional<ScalarType> type, optional<Layout>, optional<Device>, optional<bool>
TORCH_LIBRARY_IMPL(aten, PrivateUse1, m) {
  m.impl("empty.memory_format", [](IntArrayRef size, OPTIONS, optional<MemoryFormat> format) -> Tensor {
    return at::detail::empty_generic(size, &memory, KEYS, allowed(type), format);
  });
  m.impl("empty_strided", [](IntArrayRef size, IntArrayRef strides, OPTIONS) -> Tensor {
    return at::detail::empty_strided_generic(size, strides, &memory, KEYS, allowed(type));
  });
  m.impl("as_strided", native::as_strided_tensorimpl);
  m.impl("view", native::view);
  m.impl("_reshape_alias", native::_reshape_alias);
  m.impl("set_.source_Storage_storage_offset", setStorage);
  m.impl("resize_", resizeTo);
  m.impl("_copy_from", copyFrom);
  m.impl("_copy_from_and_resize", [](const Tensor& from, const Tensor& to) {
    return copyFrom(from, resizeTo(to, from.sizes(), {}), false);
  });
}
TORCH_LIBRARY_IMPL(_, PrivateUse1, m) { m.fallback(torch::CppFunction::makeFromBoxedFunction<&kernel>()); }
