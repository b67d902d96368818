"""Scores Mandarin WAV files with Whisper small.

Usage: transcribe.py MODEL_FOLDER < clips.json, where the input is [{"file": ..., "text": ...}].
Prints one JSON line per clip with the transcript and the errors in characters and in toneless syllables.
"""
import json
import os
import re
import shutil
import subprocess
import sys

import numpy
from ctranslate2.specs import WhisperSpec
from faster_whisper import WhisperModel
from huggingface_hub import snapshot_download
from opencc import OpenCC
from pypinyin import lazy_pinyin
from safetensors.numpy import load_file
from tokenizers import Tokenizer


def convert_model(folder):
    """Converts the weights for CTranslate2. Its own converter would need PyTorch."""
    source = snapshot_download("openai/whisper-small", allow_patterns=["*.json", "model.safetensors"])
    weights = load_file(f"{source}/model.safetensors")
    spec = WhisperSpec(12, 12, 12, 12)

    def linear(target, *names):
        matrices = [weights[f"{name}.weight"] for name in names]
        zeros = numpy.zeros(len(matrices[0]), "float32")
        target.weight = numpy.concatenate(matrices)
        target.bias = numpy.concatenate([weights.get(f"{name}.bias", zeros) for name in names])

    def norm(target, name):
        target.gamma, target.beta = weights[f"{name}.weight"], weights[f"{name}.bias"]

    for part, side in ((spec.encoder, "model.encoder"), (spec.decoder, "model.decoder")):
        part.position_encodings.encodings = weights[f"{side}.embed_positions.weight"]
        norm(part.layer_norm, f"{side}.layer_norm")
        for index, layer in enumerate(part.layer):
            name = f"{side}.layers.{index}"
            linear(layer.self_attention.linear[0], *(f"{name}.self_attn.{one}_proj" for one in "qkv"))
            linear(layer.self_attention.linear[1], f"{name}.self_attn.out_proj")
            norm(layer.self_attention.layer_norm, f"{name}.self_attn_layer_norm")
            linear(layer.ffn.linear_0, f"{name}.fc1")
            linear(layer.ffn.linear_1, f"{name}.fc2")
            norm(layer.ffn.layer_norm, f"{name}.final_layer_norm")
            if part is spec.decoder:
                for target, group in zip(layer.attention.linear, (["q"], ["k", "v"], ["out"])):
                    linear(target, *(f"{name}.encoder_attn.{one}_proj" for one in group))
                norm(layer.attention.layer_norm, f"{name}.encoder_attn_layer_norm")
    linear(spec.encoder.conv1, "model.encoder.conv1")
    linear(spec.encoder.conv2, "model.encoder.conv2")
    spec.decoder.embeddings.weight = spec.decoder.projection.weight = weights["model.decoder.embed_tokens.weight"]
    with open(f"{source}/generation_config.json") as file:
        generation = json.load(file)
    spec.config.suppress_ids = generation["suppress_tokens"]
    spec.config.suppress_ids_begin = generation["begin_suppress_tokens"]
    spec.config.lang_ids = sorted(generation["lang_to_id"].values())
    vocabulary = Tokenizer.from_file(f"{source}/tokenizer.json").get_vocab()
    spec.register_vocabulary(sorted(vocabulary, key=vocabulary.get))
    spec.validate()
    spec.optimize(quantization="int8")
    os.makedirs(folder, exist_ok=True)
    spec.save(folder)
    shutil.copy(f"{source}/tokenizer.json", folder)


def distance(expected, heard):
    row = list(range(len(heard) + 1))
    for index, one in enumerate(expected):
        above, row = row, [index + 1]
        for at, other in enumerate(heard):
            row.append(min(above[at] + (one != other), above[at + 1] + 1, row[at] + 1))
    return min(row[-1], len(expected))


folder = sys.argv[1]
if not os.path.exists(f"{folder}/tokenizer.json"):
    convert_model(folder)
model = WhisperModel(folder, compute_type="int8", cpu_threads=1)
# Without tokens for digits, numbers are written in characters and can be compared.
digits = [id for token, id in model.hf_tokenizer.get_vocab().items() if re.fullmatch(r"Ġ?\d+", token, re.ASCII)]
for clip in json.load(sys.stdin):
    # A telephone line passes 300 to 3,400 Hz.
    sox = ["sox", "-q", clip["file"], "-t", "f32", "-", "gain", "-3", "sinc", "300-3400", "rate", "16000"]
    audio = numpy.frombuffer(subprocess.run(sox, capture_output=True, check=True).stdout, "float32")
    segments, _ = model.transcribe(
        audio,
        language="zh",
        beam_size=1,
        temperature=0,
        without_timestamps=True,
        # Only half of this is generated, and a passage of 26 s needs more than 100 tokens.
        max_new_tokens=400,
        suppress_tokens=[-1, *digits],
    )
    transcript = OpenCC("t2s").convert("".join(segment.text for segment in segments))
    expected, heard = (re.sub(r"[\W_]", "", text) for text in (clip["text"], transcript))
    score = {
        "file": clip["file"],
        "transcript": transcript,
        "characters": len(expected),
        "characterErrors": distance(expected, heard),
        "syllableErrors": distance(lazy_pinyin(expected), lazy_pinyin(heard)),
    }
    print(json.dumps(score, ensure_ascii=False), flush=True)
