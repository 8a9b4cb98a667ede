"""A recurrent language model on padded sentences, with its accuracy per token as two means."""

from __future__ import annotations

import torch
from torch import Tensor, nn
from torch.nn.utils.rnn import pad_sequence
from torch.utils.data import DataLoader

PAD, VOCABULARY = 0, 12
criterion = nn.CrossEntropyLoss(ignore_index=PAD)


class LanguageModel(nn.Module):
    def __init__(self) -> None:
        super().__init__()
        self.embedding = nn.Embedding(VOCABULARY, 8, padding_idx=PAD)
        self.lstm = nn.LSTM(8, 8, batch_first=True)
        self.decoder = nn.Linear(8, VOCABULARY)

    def forward(self, tokens: Tensor) -> tuple[Tensor, tuple[Tensor, Tensor]]:
        output, hidden = self.lstm(self.embedding(tokens))
        return self.decoder(output), hidden


def model() -> nn.Module:
    torch.manual_seed(1)
    return LanguageModel()


def collate_fn(sentences: list[Tensor]) -> tuple[Tensor, Tensor]:
    padded = pad_sequence(sentences, batch_first=True, padding_value=PAD)
    return padded[:, :-1], padded[:, 1:]


def data() -> tuple[DataLoader, DataLoader]:
    lengths = torch.randint(3, 12, (1500,)).tolist()
    sentences = [1 + torch.randint(1, 3, (length,)).cumsum(0) % (VOCABULARY - 1) for length in lengths]
    train = DataLoader(sentences[:1300], batch_size=32, shuffle=True, drop_last=True, collate_fn=collate_fn)
    return train, DataLoader(sentences[1300:], batch_size=64, collate_fn=collate_fn)


def loss(model: nn.Module, batch: tuple[Tensor, Tensor]) -> Tensor:
    inputs, targets = batch
    logits, _ = model(inputs)
    return criterion(logits.reshape(-1, VOCABULARY), targets.reshape(-1))


def metrics(model: nn.Module, batch: tuple[Tensor, Tensor]) -> dict[str, Tensor]:
    inputs, targets = batch
    is_counted = targets != PAD
    is_right = (model(inputs)[0].argmax(-1) == targets) & is_counted
    return {"right": is_right.sum() / len(inputs), "counted": is_counted.sum() / len(inputs)}
