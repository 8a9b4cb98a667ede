"""Runs the vector operations of a simulated training on a PyTorch device. It knows nothing of messages or time."""
